/** Applications that keep their datasource, whose commit decides about their messages. */
package io.restante.test.decision;
