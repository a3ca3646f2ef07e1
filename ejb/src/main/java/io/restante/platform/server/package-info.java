/** Declares the internals of WildFly that the EAR uses by name, and checks them at the start. */
package io.restante.platform.server;
