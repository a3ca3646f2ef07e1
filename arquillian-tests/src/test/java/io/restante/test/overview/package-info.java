/** The routes that were made for the Restante console: overview, samples, counts and lists. */
package io.restante.test.overview;
