/** The settings of resources that the server and its tools create by themselves. */
package io.restante.defaults;
