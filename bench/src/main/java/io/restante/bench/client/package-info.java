/** The benchmark of the Java client. */
package io.restante.bench.client;
