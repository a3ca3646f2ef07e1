/** The form {@code step}: one message-driven bean on Restante, and on Artemis with XA. */
package io.restante.bench.step;
