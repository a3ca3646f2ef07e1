/** Routes that a release had and that have a successor now. They stay. UPGRADING.md lists them. */
package io.restante.web.deprecated;
