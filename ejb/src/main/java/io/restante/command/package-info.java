/**
 * Engine layer. Write requests of all kinds of resources. A {@link io.restante.command.Command}
 * changes a {@link io.restante.command.UnitOfWork}. {@link io.restante.command.CommandBus} runs the
 * commands of remote callers in shared transactions; session beans run one command in the
 * transaction of their caller.
 */
package io.restante.command;
