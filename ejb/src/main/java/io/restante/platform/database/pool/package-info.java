/**
 * Platform layer. The two pools of connections: that of applications, and that of Restante's own
 * work.
 */
package io.restante.platform.database.pool;
