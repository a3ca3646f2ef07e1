/** The bean parameters of routes: the caller, and the address of the resource in the path. */
package io.restante.web.call;
