/** Reads YAML into a tree that knows its lines, and writes it. The package knows no definitions. */
package io.restante.ctl.yaml;
