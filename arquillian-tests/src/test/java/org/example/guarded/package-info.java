/**
 * An application whose message-driven beans use the inbox, and fail as their messages ask. It is
 * outside {@code io.restante}, because the container logs no exception of such a bean.
 */
package org.example.guarded;
