/** The benchmark of atomic commands and records. */
package io.restante.bench.atomic;
