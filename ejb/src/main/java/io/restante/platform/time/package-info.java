/** Provides the clock of the application, a ticker for durations, and deadlines. */
package io.restante.platform.time;
