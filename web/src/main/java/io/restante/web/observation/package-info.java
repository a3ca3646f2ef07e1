/**
 * The metrics and spans of requests. They name the pattern of a route, and nothing that a client
 * has chosen. Uses the packages error and route.
 */
package io.restante.web.observation;
