/** Platform layer. Operations on lists that the JDK lacks. */
package io.restante.platform.list;
