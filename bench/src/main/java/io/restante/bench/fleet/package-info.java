/** The benchmark of many devices and consumers that wait most of the time. */
package io.restante.bench.fleet;
