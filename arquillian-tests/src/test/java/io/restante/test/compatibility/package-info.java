/**
 * Tests that programs of the last release keep working, and that the data of each release open. See
 * {@code compatibility/README.md}.
 */
package io.restante.test.compatibility;
