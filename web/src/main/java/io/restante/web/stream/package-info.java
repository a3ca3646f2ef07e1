/**
 * Sends server-sent events, for mailboxes and topics. Uses the connection, error, json and request
 * packages.
 */
package io.restante.web.stream;
