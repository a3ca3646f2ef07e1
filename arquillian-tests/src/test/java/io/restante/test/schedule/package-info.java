/** Schedules: their settings, due work, history, and the session bean. */
package io.restante.test.schedule;
