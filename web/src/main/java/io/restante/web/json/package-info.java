/** The JSON format of the API. Uses the api module. */
package io.restante.web.json;
