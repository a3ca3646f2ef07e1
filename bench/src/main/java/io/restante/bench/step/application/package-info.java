/**
 * The application of the form {@code step}. It uses only Jakarta EE, and both servers get the same
 * archive. The benchmark's own process does not load these classes.
 */
package io.restante.bench.step.application;
