/** The sends and acknowledgements that applications write at their commit. */
package io.restante.test.commit;
