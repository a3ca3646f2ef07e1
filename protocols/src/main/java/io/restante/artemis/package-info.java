/**
 * Finds the messages that wait in the server's Artemis, and moves them to Restante (ADR 80). Begin
 * to read at {@link io.restante.artemis.MoveService}. This package may use {@code adapter} and
 * {@code protocol}. No other package uses the classes of Artemis.
 */
package io.restante.artemis;
