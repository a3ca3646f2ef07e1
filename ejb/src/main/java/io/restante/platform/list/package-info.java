/** Provides operations on lists that the JDK lacks. */
package io.restante.platform.list;
