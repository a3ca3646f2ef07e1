/**
 * Kinds layer. Collections and their records: commands, the session bean, and the entries of
 * inboxes. A write locks its collection, which has the limits, the counters and the next revision.
 * Uses only the engine and the platform.
 */
package io.restante.record.service;
