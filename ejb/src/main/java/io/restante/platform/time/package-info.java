/** Platform layer. The clock of the application, and a timer for durations. */
package io.restante.platform.time;
