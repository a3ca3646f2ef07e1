/**
 * Engine layer. The dispatch state as this node knows it. Commands and background work ask it
 * before they run. The package {@code installation} stores and changes the state.
 */
package io.restante.platform.dispatch;
