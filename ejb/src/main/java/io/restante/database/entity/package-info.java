/** Platform layer. The entities of hot tables: their inserts in bulk, and their reads. */
package io.restante.database.entity;
