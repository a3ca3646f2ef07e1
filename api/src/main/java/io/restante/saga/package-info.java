/**
 * Sagas: the data, steps and deadline of a long-running process. Begin with {@link
 * io.restante.saga.Sagas}.
 */
package io.restante.saga;
