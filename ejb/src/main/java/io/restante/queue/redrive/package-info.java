/** Redrives many dead letters in background jobs, to their own queue or another one. */
package io.restante.queue.redrive;
