/** Lets a write depend on the settings that its caller has seen (ADR 96). */
package io.restante.platform.precondition;
