package io.restante.queue.bean;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.access.Caller;
import io.restante.access.service.CallerInterceptor;
import io.restante.engine.body.JsonText;
import io.restante.engine.command.Command;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.command.DelegatingCommand;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.RebuildableCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.installation.RefusedWhileRestored;
import io.restante.platform.database.StartupGateInterceptor;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnectionInterceptor;
import io.restante.platform.flush.FlushInterceptor;
import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueState;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.administration.QueueAdministration;
import io.restante.queue.commit.QueueWriteBuffer;
import io.restante.queue.intake.DeferredQueueWrite;
import io.restante.queue.selection.SelectorReceiveService;
import io.restante.queue.service.QueueCommands;
import io.restante.queue.service.ReceiveCommand;
import jakarta.annotation.Resource;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The session bean for applications on the server. Its commands run in the caller's transaction,
 * not in shared batches.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
@Interceptors({
  StartupGateInterceptor.class,
  CallerInterceptor.class,
  RefusedWhileRestored.class,
  FlushInterceptor.class,
  CallersConnectionInterceptor.class
})
public class QueuesBean implements Queues {
  @Inject private QueueCommands commands;
  @Inject private CommandTransaction transaction;
  @Inject private TransactionRetry retry;
  @Inject private QueueAdministration administration;
  @Inject private QueueWriteBuffer atCommit;
  @Inject private SelectorReceiveService selected;
  @Resource private SessionContext context;

  @Override
  public EnqueueReceipt enqueue(Caller caller, OutgoingMessage message) {
    JsonText.requirePayload(message.payload(), message.amqp());
    return only(run(() -> commands.enqueue(caller, List.of(RequestDecision.of(message)))));
  }

  @Override
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public String enqueueAtCommit(Caller caller, QueueAddress queue, String payload) {
    return enqueueAtCommit(caller, id -> OutgoingMessage.of(queue, id, payload));
  }

  @Override
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public String enqueueAtCommit(Caller caller, Function<String, OutgoingMessage> withId) {
    String id = UuidCreator.getTimeOrderedEpochFast().toString();
    OutgoingMessage message = withId.apply(id);
    return sendAtCommit(caller, message, !message.messageId().equals(id));
  }

  @Override
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public String enqueueAtCommit(Caller caller, OutgoingMessage message) {
    return sendAtCommit(caller, message, true);
  }

  @Override
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void acknowledgeAtCommit(Caller caller, QueueAddress queue, String token) {
    add(() -> commands.acknowledgeAtCommit(caller, queue, DeliverySettlement.of(token)));
  }

  @Override
  public List<Delivery> receive(Caller caller, QueueAddress queue, ReceiveRequest request) {
    return receivePage(caller, queue, request).deliveries();
  }

  @Override
  public DeliveryPage<Delivery> receivePage(
      Caller caller, QueueAddress queue, ReceiveRequest request) {
    if (request.selector() != null) {
      return selected.receiveWithCaller(caller, queue, request);
    }
    // The command that has run knows the protection of its queue.
    AtomicReference<ReceiveCommand> last = new AtomicReference<>();
    ReceiveCommand.Received received =
        run(() -> last.updateAndGet(earlier -> commands.receive(caller, queue, request, false)));
    return commands.deliveries(last.get(), received);
  }

  @Override
  public MessageState settle(
      Caller caller, QueueAddress queue, Settlement settlement, DeliverySettlement delivery) {
    return only(run(() -> commands.settle(caller, queue, settlement, delivery)));
  }

  @Override
  @FlushInterceptor.Reads
  public QueueState state(Caller caller, QueueAddress queue) {
    return retry.call(() -> administration.get(caller, queue)).state();
  }

  private String sendAtCommit(Caller caller, OutgoingMessage message, boolean hasChosenId) {
    JsonText.requirePayload(message.payload(), message.amqp());
    add(() -> commands.sendAtCommit(caller, message, hasChosenId));
    return message.messageId();
  }

  /** A transaction that is marked for rollback takes no more work, and needs none. */
  private void add(Supplier<DeferredQueueWrite> checked) {
    DeferredQueueWrite write = retry.call(checked);
    if (!context.getRollbackOnly()) {
      atCommit.add(
          write,
          new RebuildableCommand<>(
              new Locking(write.command()), () -> new Locking(checked.get().command())));
    }
  }

  /** The command that takes the lock of the queue, and throws the refusal of a write. */
  private record Locking(ItemsCommand<?> command) implements DelegatingCommand<Void> {
    @Override
    public Void execute(UnitOfWork work) {
      command.execute(work).forEach(RequestDecision::require);
      return null;
    }
  }

  private <T> T run(Supplier<? extends Command<T>> factory) {
    Command<T> command = RebuildableCommand.of(factory);
    return retry.call(() -> transaction.runWithCaller(command));
  }

  private static <T> T only(List<RequestDecision<T>> decisions) {
    return decisions.get(0).require();
  }
}
