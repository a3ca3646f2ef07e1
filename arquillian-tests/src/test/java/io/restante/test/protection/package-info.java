/** Tests of protected fields and headers. */
package io.restante.test.protection;
