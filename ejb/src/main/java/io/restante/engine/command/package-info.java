/**
 * Runs the write requests of all kinds of resources. A {@link io.restante.engine.command.Command}
 * changes a {@link io.restante.engine.command.UnitOfWork}. {@link
 * io.restante.engine.command.CommandBus} runs the commands of remote callers in shared
 * transactions; session beans run one command in the transaction of their caller.
 */
package io.restante.engine.command;
