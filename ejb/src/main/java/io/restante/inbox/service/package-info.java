/**
 * The transactional inbox: the session beans for applications on the server, their table, and the
 * timer that deletes old records.
 */
package io.restante.inbox.service;
