/** Tests of the metrics, the traces, the alert rules and the Grafana board. */
package io.restante.test.monitoring;
