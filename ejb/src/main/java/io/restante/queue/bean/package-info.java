/** Kinds layer. The session bean of queues, which uses all their other packages. */
package io.restante.queue.bean;
