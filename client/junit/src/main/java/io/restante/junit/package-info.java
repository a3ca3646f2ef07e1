/** A real Restante for the tests of an application. */
package io.restante.junit;
