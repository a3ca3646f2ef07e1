/** The dispatch state: pauses of the whole installation, and how nodes notice a restore. */
package io.restante.test.dispatch;
