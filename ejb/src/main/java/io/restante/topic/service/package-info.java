/**
 * Publishes and reads the events of topics, and truncates topics for purges and retention.
 *
 * <p>Commands change {@link io.restante.topic.service.LockedTopics}: the topics that a transaction
 * has locked, and their new events. Reads take no locks.
 */
package io.restante.topic.service;
