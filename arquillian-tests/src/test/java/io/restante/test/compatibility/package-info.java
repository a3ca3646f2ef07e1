/**
 * Tests that programs and data of the releases keep working. See {@code compatibility/README.md}.
 */
package io.restante.test.compatibility;
