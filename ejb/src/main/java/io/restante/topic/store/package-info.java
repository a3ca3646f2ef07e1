/** Kinds layer. The tables of topics and events, and the encryption of events. */
package io.restante.topic.store;
