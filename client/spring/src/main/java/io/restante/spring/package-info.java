/**
 * The Spring Boot starter. {@link io.restante.spring.RestanteListener} receives with a worker, and
 * {@link io.restante.spring.RestanteTemplate} sends through the outbox.
 *
 * <p>This package uses only the client and Spring. JDBC, Micrometer and health checks are optional.
 */
package io.restante.spring;
