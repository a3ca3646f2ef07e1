/** What the answer to a call of a push means for its message, and for the back-off. */
package io.restante.delivery.push.outcome;
