/** Priorities, fairness keys, and the limits for keys and for the rate. */
package io.restante.test.subqueue;
