/** The answers for clients of earlier releases. */
package io.restante.web.compatibility;
