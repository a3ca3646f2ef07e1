package io.restante.engine.notification;

import io.restante.engine.resource.ResourceKind;

/**
 * Names the column that rises when a resource has something new for its consumers. {@link
 * ArrivalComparison} reads it for commits of other nodes. Each kind of resource provides its own.
 *
 * @param table the table
 * @param id its primary key
 * @param column the column
 */
public record ArrivalCounterColumn(ResourceKind kind, String table, String id, String column) {}
