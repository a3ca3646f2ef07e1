/** Sends server-sent events, for mailboxes and topics. Uses the connection and request packages. */
package io.restante.web.stream;
