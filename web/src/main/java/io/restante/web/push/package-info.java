/** The routes for the pushes of queues and groups, and the JSON of their calls. */
package io.restante.web.push;
