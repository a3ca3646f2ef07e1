/**
 * Caches the dispatch state on this node: running, paused or restored. Commands and background work
 * ask it before they run. The package {@code installation} stores and changes the state.
 */
package io.restante.platform.dispatch;
