/**
 * Platform layer. The HTTP client with which Restante calls webhooks and peers, and the settings
 * for browsers and MCP clients.
 */
package io.restante.platform.http;
