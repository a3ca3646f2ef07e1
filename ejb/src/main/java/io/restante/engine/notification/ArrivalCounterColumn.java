package io.restante.engine.notification;

import io.restante.engine.resource.ResourceKind;

/**
 * The column that rises when a resource has something new for its consumers. Each kind has one.
 *
 * @param table the table
 * @param id its primary key
 * @param column the column
 */
public record ArrivalCounterColumn(ResourceKind kind, String table, String id, String column) {}
