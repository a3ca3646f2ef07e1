/** Runs the periodic maintenance tasks of each node. */
package io.restante.platform.job;
