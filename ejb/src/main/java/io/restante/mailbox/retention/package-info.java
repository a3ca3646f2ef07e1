/**
 * Retention changes, which give existing envelopes a shorter life. An administrator confirms a
 * preview, and the nodes apply the change in the background.
 */
package io.restante.mailbox.retention;
