/** Erases principals, and devices with their mailboxes. Begin to read at {@code ErasureRunner}. */
package io.restante.mailbox.erasure;
