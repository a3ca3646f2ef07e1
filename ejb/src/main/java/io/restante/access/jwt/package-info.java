/** Verifies tokens of the organisation's identity provider. Without settings, none are accepted. */
package io.restante.access.jwt;
