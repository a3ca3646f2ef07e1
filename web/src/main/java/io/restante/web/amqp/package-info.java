/** The routes that show and close the AMQP connections of a node. */
package io.restante.web.amqp;
