package io.restante.client.session;

import io.restante.client.session.store.SessionStore;

/** The objects with which the threads of one client work. */
record Parts(
    SessionStore store, SessionProtocol protocol, Relay relay, ListenerCalls listenerCalls) {}
