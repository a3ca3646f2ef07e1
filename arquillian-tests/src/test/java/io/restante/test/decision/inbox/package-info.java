/** An application with its own datasources, which uses the inbox. */
package io.restante.test.decision.inbox;
