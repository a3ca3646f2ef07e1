/**
 * Orders deliveries by priority and fairness key. The messages of a queue that agree in both form a
 * subqueue, and the subqueues of a priority take turns. Their rows change under the lock of the
 * queue's counters, in the commit of their messages.
 */
package io.restante.queue.subqueue;
