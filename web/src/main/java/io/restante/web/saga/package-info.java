/** The routes of sagas, and their members of atomic commands. */
package io.restante.web.saga;
