/**
 * Stores the reports of outcomes as messages in the queues that their envelopes name. Each report
 * is an outbox event. Begin to read at {@code ReportDelivery}.
 */
package io.restante.delivery.report;
