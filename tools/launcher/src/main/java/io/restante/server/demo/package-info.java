/**
 * A small shop that keeps sending and failing, so that the Restante console has something to show.
 */
package io.restante.server.demo;
