/** Kinds layer. The tables of consumer groups. */
package io.restante.topic.group.store;
