package io.restante.bench.wide;

/**
 * The cost of one item.
 *
 * @param micros the elapsed time
 * @param nodeMicros the processor time of the node, without its JIT compilers
 * @param databaseMicros the processor time of MariaDB
 * @param rows the rows and index entries that MariaDB has read
 * @param commits the transactions that have written
 * @param kibibytes the memory that the node has allocated
 */
record ItemCost(
    int items,
    double micros,
    double nodeMicros,
    double databaseMicros,
    double rows,
    double commits,
    double kibibytes) {
  double cpuMicros() {
    return nodeMicros + databaseMicros;
  }
}
