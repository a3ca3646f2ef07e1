/**
 * The parts of the OpenAPI document that annotations would repeat on each route or field. The
 * resources of this package have the descriptions of fields, and say which are required.
 */
package io.restante.web.openapi;
