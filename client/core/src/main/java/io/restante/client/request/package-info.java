/**
 * The methods for the routes of the REST API, grouped by kind of resource. They use the values of
 * {@code restante-api}. Other documents are a {@code JsonObject} with the fields of the API
 * reference.
 *
 * <p>A method that returns an {@code Optional} returns nothing for {@code NOT_FOUND}: the resource
 * does not exist, or the caller has no grant on it.
 */
package io.restante.client.request;
