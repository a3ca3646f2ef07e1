/** Tests of sagas: transitions, deadlines, undo items, races and kills. */
package io.restante.test.saga;
