/** The three ways in which a call fails: rejected, not done, or perhaps done. */
package io.restante.client.error;
