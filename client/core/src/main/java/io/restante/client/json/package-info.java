/** JSON objects, read and written without reflection. The package uses no other one. */
package io.restante.client.json;
