/**
 * Commits changes of several resources together. The package {@code atomic} does this for one
 * request. In {@code lastresource}, the commit of an application's own database decides, as a
 * logging last resource.
 */
package io.restante.transaction;
