/** The application whose archive and answers each baseline with an adapter keeps. */
package io.restante.test.jms.recorded;
