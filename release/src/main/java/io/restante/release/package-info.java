/**
 * The steps of the release build that no Maven plugin has: the generated files of the server zip,
 * one SBOM for all that the zip contains, and the folder of the release. Nothing here is shipped.
 */
package io.restante.release;
