/**
 * Prefetches messages for MDBs and AMQP links. The EAR has this package as a small jar, because it
 * also runs without the adapter, and beside that of another release. So the package uses only the
 * JDK.
 */
package io.restante.prefetch;
