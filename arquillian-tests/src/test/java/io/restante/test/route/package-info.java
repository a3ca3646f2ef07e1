/** A valid request for each route, for tests that call all routes. */
package io.restante.test.route;
