package io.restante.transaction.lastresource.twophase;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;

/** Stops the deployment on a server that would not commit {@code RestanteDS} and XA atomically. */
@Singleton
@Startup
@DependsOn("PoolsStart")
@TransactionManagement(TransactionManagementType.BEAN)
public class TwoPhaseStart {
  @Inject private TwoPhaseCommits commits;

  @PostConstruct
  void start() {
    if (!CommitMarkable.isConfigured()) {
      throw new IllegalStateException(
          "RestanteDS is no commit-markable resource of this server. Run configure.sh apply of this release, and restart the server.");
    }
    commits.start();
  }
}
