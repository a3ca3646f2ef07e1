/** Finds the commit of the sources during the build. Uses only the JDK. */
package io.restante.commit;
