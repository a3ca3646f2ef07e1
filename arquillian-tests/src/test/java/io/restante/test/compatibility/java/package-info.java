/** Programs that run with the jars of the last release, on this server. */
package io.restante.test.compatibility.java;
