/** Manages principals with their tokens and grants, and authenticates and authorizes requests. */
package io.restante.access.service;
