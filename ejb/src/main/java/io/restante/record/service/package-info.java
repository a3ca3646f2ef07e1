/**
 * Collections and their records: commands, the session bean, and the entries of inboxes. A write
 * locks its collection, which has the limits, the counters and the next revision.
 */
package io.restante.record.service;
