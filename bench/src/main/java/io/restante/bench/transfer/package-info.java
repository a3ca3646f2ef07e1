/** The benchmarks of forwards and pushes. They use the clients of the benchmark of queues. */
package io.restante.bench.transfer;
