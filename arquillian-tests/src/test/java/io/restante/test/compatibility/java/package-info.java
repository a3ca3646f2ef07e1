/** Applications that were compiled against the jars of a release, on the present server. */
package io.restante.test.compatibility.java;
