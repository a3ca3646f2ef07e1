package io.restante.scheduling.saga;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.CallerInterceptor;
import io.restante.engine.body.JsonText;
import io.restante.engine.command.AllOrNothingCommand;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.command.RebuildableCommand;
import io.restante.installation.RefusedWhileRestored;
import io.restante.platform.database.StartupGateInterceptor;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnectionInterceptor;
import io.restante.platform.flush.FlushInterceptor;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.saga.SagaDetails;
import io.restante.saga.SagaState;
import io.restante.saga.SagaStatus;
import io.restante.saga.Sagas;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.util.Optional;

/**
 * Implements {@link Sagas} for applications on the server. Its commands run in the caller's
 * transaction, not in shared batches.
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
public class SagasBean implements Sagas {
  @Inject private AccessControl access;
  @Inject private SagaCommands commands;
  @Inject private SagaStore store;
  @Inject private SagaEncryption encryption;
  @Inject private CommandTransaction transaction;
  @Inject private TransactionRetry retry;

  @Override
  public SagaStatus begin(Caller caller, SagaAddress saga, SagaChange change) {
    return change(caller, saga, 0, change);
  }

  @Override
  public SagaStatus change(Caller caller, SagaAddress saga, long revision, SagaChange change) {
    return run(caller, SagaRequest.change(saga, revision, change));
  }

  @Override
  public SagaStatus complete(Caller caller, SagaAddress saga, long revision, String data) {
    return run(caller, SagaRequest.end(saga, revision, SagaState.COMPLETED, data));
  }

  @Override
  public SagaStatus cancel(Caller caller, SagaAddress saga, long revision, String data) {
    return run(caller, SagaRequest.end(saga, revision, SagaState.CANCELLED, data));
  }

  @Override
  @FlushInterceptor.Reads
  public Optional<SagaDetails> find(Caller caller, SagaAddress saga) {
    access.require(caller, Capability.SAGA_MANAGE, saga);
    return retry
        .call(() -> store.find(SagaRow.idOf(saga), SagaPart.DATA, SagaPart.DATA))
        .filter(found -> found.row().address().equals(saga))
        .map(this::details);
  }

  private SagaDetails details(SagaStore.WithParts saga) {
    return new SagaDetails(
        saga.row().status(),
        new String(encryption.decrypt(saga.parts().get(SagaPart.DATA)), UTF_8),
        saga.parts().stream()
            .filter(part -> part.step() != null)
            .map(
                part ->
                    new SagaDetails.RecordedStep(
                        part.key().number(), part.step(), part.recordedAt()))
            .toList(),
        saga.row().deadline().at(),
        saga.row().deadline().cancels());
  }

  private SagaStatus run(Caller caller, SagaRequest request) {
    if (request.change() != null) {
      JsonText.require("data", request.change().data());
    }
    return retry
        .call(
            () ->
                transaction.runWithCaller(
                    RebuildableCommand.of(
                        () ->
                            new AllOrNothingCommand<>(
                                commands.of(caller, request, Optional.empty())))))
        .get(0);
  }
}
