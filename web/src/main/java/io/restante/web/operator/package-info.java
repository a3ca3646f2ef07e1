/**
 * The routes that show a whole domain or the history of a resource, and the sign-in of the Restante
 * console.
 */
package io.restante.web.operator;
