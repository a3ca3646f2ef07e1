/** Tests schedules while nodes are killed or their clocks are wrong. */
package io.restante.test.schedule.nodes;
