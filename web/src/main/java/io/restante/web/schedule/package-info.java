/** The routes of schedules. */
package io.restante.web.schedule;
