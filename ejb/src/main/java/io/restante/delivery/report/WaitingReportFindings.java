package io.restante.delivery.report;

import io.restante.delivery.report.ReportReader.Backlog;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.queue.administration.QueueDescription;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** Adds the queues for which reports wait to the overview. It names no mailbox. */
@ApplicationScoped
class WaitingReportFindings implements OverviewPart {
  @Inject private ReportMonitor monitor;
  @Inject private QueueDescription queues;

  @Override
  public void addTo(OverviewBuilder overview) {
    Map<Long, Backlog> backlogs = monitor.backlogs();
    if (!backlogs.isEmpty()) {
      overview
          .rows(queues, List.copyOf(backlogs.keySet()), "queue r ON r.id = k.id")
          .first("r.id", row -> finding(row.text(), backlogs.get(row.number())))
          .forEach(overview::add);
    }
  }

  private static OverviewFinding finding(String resource, Backlog backlog) {
    return new OverviewFinding(
        "REPORTS_WAITING",
        resource,
        backlog.count(),
        backlog.since(),
        backlog.code(),
        "Reports of outcomes wait for this queue. " + cause(backlog.code()));
  }

  private static String cause(String code) {
    return switch (code) {
      case "RESOURCE_EXHAUSTED" ->
          "It was full at their last attempt. Consume its messages, or raise its quotas.";
      case "DISPATCH_PAUSED" -> "It was paused at their last attempt. Resume it.";
      case "VALIDATION_FAILED" ->
          "They are larger than its payloadLimitBytes. Raise the limit to 1,024 or more.";
      case "FORBIDDEN" ->
          "It protects a field of the reports. Give their sender the grant protected:write.";
      default -> "Their last attempt has failed with " + code + ".";
    };
  }
}
