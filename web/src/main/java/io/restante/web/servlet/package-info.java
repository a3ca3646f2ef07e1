/**
 * The servlet of JAX-RS. It calls the same resources, filters and providers as that of RESTEasy,
 * with less work for each request (ADR 49). No other package uses RESTEasy's implementation.
 */
package io.restante.web.servlet;
