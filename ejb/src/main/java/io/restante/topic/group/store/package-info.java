/** Reads and writes the tables of consumer groups. */
package io.restante.topic.group.store;
