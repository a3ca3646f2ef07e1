/** The routes of collections and records. */
package io.restante.web.record;
