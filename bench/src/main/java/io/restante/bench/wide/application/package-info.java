/** The application of the form {@code wide}. It runs on the server. */
package io.restante.bench.wide.application;
