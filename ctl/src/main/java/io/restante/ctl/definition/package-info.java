/**
 * Definitions as code. {@link io.restante.ctl.definition.DefinitionReader} reads the file, {@link
 * io.restante.ctl.definition.Installation} reads the server, {@link
 * io.restante.ctl.definition.Plan} compares the two, and {@link io.restante.ctl.definition.Applier}
 * makes the changes.
 */
package io.restante.ctl.definition;
