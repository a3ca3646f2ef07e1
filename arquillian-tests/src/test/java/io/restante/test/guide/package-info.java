/** Tests that run the commands and programs of the guides in docs. */
package io.restante.test.guide;
