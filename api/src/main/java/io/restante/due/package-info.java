/** The items that schedules and sagas send when their time has come. */
package io.restante.due;
