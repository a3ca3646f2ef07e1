/** Measures how soon and how fast schedules send. */
package io.restante.bench.schedule;
