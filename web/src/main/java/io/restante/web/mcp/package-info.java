/**
 * The endpoint of the Model Context Protocol (ADR 43). It has no rules of its own: each tool calls
 * the method of a REST route. Begin to read at {@code McpResource}. {@code ReadTools} and {@code
 * WriteTools} list the tools with their routes.
 */
package io.restante.web.mcp;
