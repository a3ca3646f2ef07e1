package io.restante.transaction.lastresource;

import io.micrometer.core.instrument.Counter;
import io.restante.access.service.AccessControl;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.monitoring.overview.Attention;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.node.ThisNode;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Publishes metrics and findings of the overview about the commits of applications: which {@link
 * CommitPath} they take, and which are in doubt.
 */
@ApplicationScoped
public class CommitFindings implements OverviewPart {
  static final Duration IN_DOUBT_AGE = Duration.ofMinutes(1);

  private static final MetricDefinition PATHS =
      new MetricDefinition(
          "restante_application_commits_total",
          "Transactions of JMS on the server that began to commit, by their path");
  private static final MetricDefinition COMMITS_IN_DOUBT =
      new MetricDefinition(
          "restante_commits_in_doubt", "Commits that have been prepared for more than a minute");

  @Inject private PreparedCommits commits;
  @Inject private SharedCommitBatches batches;
  @Inject private ApplicationDatabases databases;
  @Inject private AccessControl access;
  @Inject private ThisNode node;
  @Inject private MeterFactory meters;
  @Inject private Clock clock;

  private final Map<CommitPath, Counter> paths = new EnumMap<>(CommitPath.class);

  @PostConstruct
  void start() {
    for (CommitPath path : CommitPath.values()) {
      paths.put(path, meters.counter(PATHS, "path", path.name()));
    }
    CommitRecovery recovery = commits.recovery();
    meters.gauge(COMMITS_IN_DOUBT, () -> inDoubt(recovery.commits()).count());
  }

  /** Creates this bean, and so its meters. */
  public void prepare() {}

  public void count(CommitPath path) {
    paths.get(path).increment();
  }

  /** The findings have a released reason, so that released clients can read them. */
  @Override
  public void addTo(OverviewBuilder overview) {
    if (!access.isAdministrator(overview.caller())) {
      return;
    }
    inDoubt(batches.commits(Instant.EPOCH))
        .collect(Collectors.groupingBy(PreparedCommit::node))
        .forEach(
            (name, own) ->
                overview.add(
                    new Attention(
                        AttentionReason.NODE,
                        "nodes/" + name,
                        (long) own.size(),
                        own.get(0).id().time(),
                        "COMMITS_IN_DOUBT")));
    addCauses(overview);
    for (String warning : databases.duplicateIds()) {
      overview.add(
          new OverviewFinding(
              "DUPLICATE_DATABASE_ID", "nodes/" + node.name(), null, null, null, warning));
    }
  }

  /** The cause is known as soon as the recovery has failed, and so before the minute is over. */
  private void addCauses(OverviewBuilder overview) {
    CommitRecovery recovery = commits.recovery();
    Map<List<String>, List<PreparedCommit>> byCause = new HashMap<>();
    for (PreparedCommit commit : recovery.commits()) {
      String cause = recovery.obstacleOf(commit.id());
      if (cause != null && commit.id().time().isBefore(clock.instant())) {
        byCause
            .computeIfAbsent(List.of(commit.node(), cause), same -> new ArrayList<>())
            .add(commit);
      }
    }
    byCause.forEach(
        (key, same) ->
            overview.add(
                new OverviewFinding(
                    "COMMIT_IN_DOUBT",
                    "nodes/" + key.get(0),
                    (long) same.size(),
                    same.get(0).id().time(),
                    null,
                    key.get(1))));
  }

  private Stream<PreparedCommit> inDoubt(List<PreparedCommit> prepared) {
    Instant latest = clock.instant().minus(IN_DOUBT_AGE);
    return prepared.stream().filter(commit -> commit.id().time().isBefore(latest));
  }
}
