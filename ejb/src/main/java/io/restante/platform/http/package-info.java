/** Calls webhooks and peers over HTTP, and reads the settings for browsers and MCP clients. */
package io.restante.platform.http;
