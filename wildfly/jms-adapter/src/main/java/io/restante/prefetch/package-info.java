/**
 * The prefetch of beans and of AMQP links. The EAR has a copy of these classes, because it also
 * runs without the adapter, and beside that of another release.
 */
package io.restante.prefetch;
