/**
 * The methods for the routes of the REST API, grouped by kind of resource. They use the values of
 * {@code restante-api}.
 */
package io.restante.client.request;
