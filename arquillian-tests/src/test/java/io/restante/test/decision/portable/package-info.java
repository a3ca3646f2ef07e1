/** An application with its own datasource that knows nothing of Restante. */
package io.restante.test.decision.portable;
