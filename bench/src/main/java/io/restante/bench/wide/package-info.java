/** The form {@code wide}, which times each feature through each interface. */
package io.restante.bench.wide;
