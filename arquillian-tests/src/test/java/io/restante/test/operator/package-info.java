/** The Restante console, in a real browser. */
package io.restante.test.operator;
