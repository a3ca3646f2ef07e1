package io.restante.node.consumer;

import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.identifier.Address;
import io.restante.mailbox.administration.MailboxDescription;
import io.restante.monitoring.overview.DomainTotal;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.platform.change.NotificationSwitch;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.time.Deadline;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * Lists the consumers of a queue or group across all nodes, and reports failing MDBs and the number
 * of connected devices in the overview.
 */
@ApplicationScoped
public class ClusterConsumers implements OverviewPart {

  /**
   * An unchanged report is stored again after this time, because a restore may have replaced it.
   */
  private static final Duration REWRITE_INTERVAL = Duration.ofMinutes(5);

  @Inject private LocalConsumers local;
  @Inject private ConsumerStore store;
  @Inject private AccessControl access;
  @Inject private MailboxDescription mailboxes;
  @Inject private NotificationSwitch notifications;
  @Inject private Clock clock;

  /** What the row has, so that an idle node writes nothing. Null until the first report. */
  private volatile Map<String, Consumption> stored;

  private volatile Deadline rewrite;

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.at("8/10", "report the consumers of this node", this::report)
        .urgent()
        .alsoInAPause();
  }

  private void report() {
    Map<String, Consumption> current = local.all();
    Map<String, Consumption> compared = new HashMap<>(current);
    if (notifications.isOn()) {
      // Only earlier builds read the time of a source whose receives wait.
      compared.replaceAll((source, use) -> use.asOf(Instant.EPOCH));
    }
    if (!compared.equals(stored) || rewrite.isOver()) {
      store.write(current);
      rewrite = Deadline.in(REWRITE_INTERVAL);
      stored = compared;
    }
  }

  /** Returns the use of a queue or a group. The caller checks the grant. */
  public Consumption of(Address source) {
    return store
        .withOtherNodes(local.all())
        .getOrDefault(LocalConsumers.addressOf(source), Consumption.NONE)
        .asOf(clock.instant().truncatedTo(ChronoUnit.SECONDS));
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    Map<String, Consumption> own = local.attached(LocalConsumers.Kind.BEAN);
    own.putAll(local.connectedMailboxes());
    Map<String, Consumption> all = store.withOtherNodes(own);
    if (overview.mayReadAll(mailboxes)) {
      overview.add(
          DomainTotal.CONNECTED_DEVICES,
          all.getOrDefault(LocalConsumers.mailboxesOf(overview.domain()), Consumption.NONE)
              .waitingReceives());
    }
    all.forEach(
        (source, use) ->
            use.consumers().stream()
                .filter(bean -> bean.error() != null)
                .forEach(bean -> add(overview, source, bean)));
  }

  private void add(OverviewBuilder overview, String source, SourceConsumer bean) {
    String prefix = "/domains/" + overview.domain() + "/";
    boolean isInDomain = source.startsWith(prefix);
    String resource = isInDomain ? source.substring(prefix.length()) : "nodes/" + bean.node();
    if (isInDomain
        ? maySee(overview, resource)
        : source.equals(LocalConsumers.NO_SOURCE) && access.isAdministrator(overview.caller())) {
      overview.add(
          new OverviewFinding(
              "BEAN_FAILED",
              resource,
              null,
              null,
              null,
              "The bean %s on %s has an error. %s"
                  .formatted(bean.name(), bean.node(), bean.error())));
    }
  }

  private boolean maySee(OverviewBuilder overview, String resource) {
    BiPredicate<Capability, String> has =
        (capability, name) -> access.allows(overview.caller(), capability, overview.domain(), name);
    return resource.startsWith("queues/")
        ? has.test(Capability.QUEUE_INSPECT, resource)
            || has.test(Capability.QUEUE_MANAGE, resource)
        : has.test(Capability.GROUP_MANAGE, resource)
            && has.test(Capability.TOPIC_READ, resource.replaceFirst("/groups/[^/]+$", ""));
  }
}
