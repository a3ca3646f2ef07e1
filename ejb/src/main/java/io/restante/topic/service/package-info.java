/**
 * Kinds layer. Topics: publish, read, purge and retention.
 *
 * <p>Commands change {@link io.restante.topic.service.LockedTopics}: the topics that a transaction
 * has locked, and their new events. Reads take no locks.
 */
package io.restante.topic.service;
