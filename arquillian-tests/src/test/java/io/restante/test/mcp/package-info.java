/** Tests of the MCP endpoint: the protocol, its settings, and the tools with the official SDK. */
package io.restante.test.mcp;
