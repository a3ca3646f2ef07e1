/** Engine layer. Periodic tasks of each node. */
package io.restante.platform.job;
