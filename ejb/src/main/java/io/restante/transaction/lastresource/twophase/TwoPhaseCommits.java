package io.restante.transaction.lastresource.twophase;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.node.NodeReporter;
import io.restante.platform.database.pool.ConnectionPools;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
import io.restante.transaction.lastresource.table.TransactionResources;
import io.restante.transaction.lastresource.table.TransactionResources.SeveralResources;
import io.restante.transaction.lastresource.table.TwoPhaseCheck;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAResource;

/**
 * Prepares each transaction of an application that uses Restante, and has several resources, for
 * its two phases. JPA may enlist a datasource only in its flush, so this is the transaction's last
 * step before the commit.
 */
@ApplicationScoped
public class TwoPhaseCommits {
  @Inject private ApplicationDatabases databases;
  @Inject private NodeReporter reporter;

  @Resource(lookup = "java:jboss/TransactionManager")
  private TransactionManager transactions;

  /** Watches the transactions of applications from now on. */
  void start() {
    TransactionResources resources = databases.ofTransaction();
    ConnectionPools.whenCallerJoins(() -> watch(resources));
  }

  private void watch(TransactionResources resources) {
    List<TwoPhaseCheck> checks = new CopyOnWriteArrayList<>();
    resources.runAfterAllSynchronizations(
        () -> resources.several().ifPresent(several -> prepare(several, checks)),
        () -> checks.forEach(TwoPhaseCheck::remove));
  }

  private void prepare(SeveralResources resources, List<TwoPhaseCheck> checks) {
    if (resources.hasRestanteDs()) {
      requireOwnIdentifier();
      markCommit();
    }
    checks.addAll(resources.xaDatabases());
    checks.forEach(TwoPhaseCheck::install);
  }

  /** Artemis needs no own identifier, because no other node reaches its branches. */
  private void requireOwnIdentifier() {
    Optional<String> conflict = reporter.identifierConflict();
    if (conflict.isPresent()
        && databases.ofTransaction().enlistedNames().get().stream()
            .anyMatch(databases::isOfApplication)) {
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "RestanteDS cannot commit beside an XA datasource. Nothing was changed. "
              + conflict.get());
    }
  }

  private void markCommit() {
    try {
      Optional<XAResource> commit = ConnectionPools.markedCommit();
      if (commit.isPresent()
          && !transactions.getTransaction().enlistResource(CommitMarkable.of(commit.get()))) {
        throw new RestanteException(
            ErrorCode.UNSUPPORTED_CAPABILITY,
            "The server does not let RestanteDS commit beside XA resources. Nothing was changed. Remove same-rm-override=true from the XA datasources.");
      }
    } catch (SQLException | RollbackException | SystemException failure) {
      throw new IllegalStateException("RestanteDS cannot join the two phases.", failure);
    }
  }
}
