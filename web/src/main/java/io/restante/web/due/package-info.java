/** The parts of requests that schedules and sagas share. */
package io.restante.web.due;
