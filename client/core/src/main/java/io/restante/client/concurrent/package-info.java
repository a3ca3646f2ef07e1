/**
 * The threads of workers: loops, handlers, and their interrupts. Applications do not use this
 * package.
 */
package io.restante.client.concurrent;
