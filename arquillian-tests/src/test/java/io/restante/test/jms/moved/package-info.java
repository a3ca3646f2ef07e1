/** An application that leaves messages in Artemis, and receives them from Restante. */
package io.restante.test.jms.moved;
