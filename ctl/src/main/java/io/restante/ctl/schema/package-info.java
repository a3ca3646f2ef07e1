/** Prints the migrations as SQL for a database administrator. Connects to nothing. */
package io.restante.ctl.schema;
