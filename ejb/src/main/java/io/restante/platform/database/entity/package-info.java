/** Reads entities by their id, and inserts those of hot tables in bulk. */
package io.restante.platform.database.entity;
