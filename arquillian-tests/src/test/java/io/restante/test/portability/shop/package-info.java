/** An application that knows only Jakarta Messaging, and moves in a managed domain. */
package io.restante.test.portability.shop;
