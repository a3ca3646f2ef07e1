/** The names of routes, and which of them are for load balancers. Uses no other package. */
package io.restante.web.route;
