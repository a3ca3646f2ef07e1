/**
 * Delivers the events of topics to consumer groups: leases, settlements and dead letters.
 *
 * <p>Commands change {@link io.restante.topic.group.LockedGroup}: a group that a transaction has
 * locked, with its unfinished events. They read the topic without a lock.
 */
package io.restante.topic.group;
