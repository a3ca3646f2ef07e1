/**
 * The check before a move from Artemis. It reads the configuration of a WildFly and archives, and
 * needs no server. Begin to read at {@link io.restante.ctl.artemis.FromArtemisCommand}.
 */
package io.restante.ctl.artemis;
