/** An application that does all that a careless one does on {@code RestanteDS}. */
package io.restante.test.jms.guest;
