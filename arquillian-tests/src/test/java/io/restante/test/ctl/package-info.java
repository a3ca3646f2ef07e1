/** Runs restantectl against real servers. */
package io.restante.test.ctl;
