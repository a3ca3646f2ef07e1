package io.restante.record.service;

import io.restante.access.Caller;
import io.restante.access.service.CallerInterceptor;
import io.restante.engine.body.JsonText;
import io.restante.engine.command.AllOrNothingCommand;
import io.restante.engine.command.Command;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.command.RebuildableCommand;
import io.restante.engine.resource.UpsertResult;
import io.restante.installation.RefusedWhileRestored;
import io.restante.platform.database.StartupGateInterceptor;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnectionInterceptor;
import io.restante.platform.flush.FlushInterceptor;
import io.restante.record.RecordAddress;
import io.restante.record.Records;
import io.restante.record.StoredRecord;
import io.restante.record.WriteOptions;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.util.List;
import java.util.Optional;

/**
 * Implements {@link Records} for applications on the server. Its commands run in the caller's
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
public class RecordsBean implements Records {
  @Inject private RecordService records;
  @Inject private CommandTransaction transaction;
  @Inject private TransactionRetry retry;

  @Override
  @FlushInterceptor.Reads
  public Optional<StoredRecord> get(Caller caller, RecordAddress record) {
    return retry.call(() -> records.get(caller, record));
  }

  @Override
  public long put(Caller caller, RecordAddress record, String value, WriteOptions options) {
    RecordChange change = RecordChange.put(record, value, options);
    JsonText.require("value", value);
    return run(caller, change).state();
  }

  @Override
  public void delete(Caller caller, RecordAddress record, Long ifRevision) {
    run(caller, RecordChange.deletion(record, ifRevision));
  }

  private UpsertResult<Long> run(Caller caller, RecordChange change) {
    Command<List<UpsertResult<Long>>> command =
        RebuildableCommand.of(() -> new AllOrNothingCommand<>(records.command(caller, change)));
    return retry.call(() -> transaction.runWithCaller(command)).get(0);
  }
}
