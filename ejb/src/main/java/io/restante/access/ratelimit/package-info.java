/**
 * Limits the rates of requests, with token buckets for principals and client addresses. Also finds
 * the address of a client behind a proxy.
 */
package io.restante.access.ratelimit;
