/** Devices. Each is a mailbox and the principal that receives from it. */
package io.restante.mailbox.device;
