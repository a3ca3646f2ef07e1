/**
 * Kinds layer. The jobs that redrive many dead letters in the background, to their own queue or
 * another one.
 */
package io.restante.queue.redrive;
