/**
 * The row of the installation: its dispatch state, and how nodes notice a restore. Begin to read at
 * {@link io.restante.installation.RestoreDetector}. ADR 39 has the reasons.
 *
 * <pre>{@code
 * any state --(a node notices a restore)--> RESTORED --(POST /admin/restored)--> PAUSED
 * PAUSED --(resume)--> RUNNING --(pause)--> PAUSED
 * }</pre>
 */
package io.restante.installation;
