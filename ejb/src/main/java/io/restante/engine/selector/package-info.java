/**
 * Parses and evaluates the message selectors of Jakarta Messaging 3.1, section 3.8.1. Begin to read
 * at {@code Selector}. The package reads no row, and knows no queue and no topic (ADR 57).
 */
package io.restante.engine.selector;
