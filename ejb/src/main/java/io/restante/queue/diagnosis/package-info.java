/** Explains why the messages of a queue wait. It only reads, and takes no lock. */
package io.restante.queue.diagnosis;
