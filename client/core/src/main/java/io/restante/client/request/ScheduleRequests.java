package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.schedule.Occurrence;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.ScheduleDetails;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The requests for schedules. */
public final class ScheduleRequests {
  private final Transport transport;

  public ScheduleRequests(Transport transport) {
    this.transport = transport;
  }

  /** Creates or changes a schedule. */
  public ScheduleDetails put(ScheduleAddress schedule, ScheduleChange change) {
    return transport.send(putRequest(schedule, change), DueJson::schedule);
  }

  /** Returns the result that {@link #put} would have, and changes nothing. */
  public ScheduleDetails preview(ScheduleAddress schedule, ScheduleChange change) {
    return transport.send(putRequest(schedule, change).query("dryRun", true), DueJson::schedule);
  }

  /** Returns a schedule with its next occurrences. */
  public Optional<ScheduleDetails> find(ScheduleAddress schedule) {
    return transport.find(path(schedule).get(), DueJson::schedule);
  }

  /** Returns the item that a schedule sends. The caller needs the grant to read its target. */
  public JsonObject item(ScheduleAddress schedule) {
    return transport.send(path(schedule).below("/item").get()).body();
  }

  /** Lists the schedules that the caller manages. Parameters: {@code prefix}, {@code state}. */
  public Listing<ScheduleDetails> list(String domain) {
    return Listing.of(
        transport, path("/domains/{}/schedules", domain), "schedules", DueJson::schedule);
  }

  /** Pauses a schedule. The note may be null. */
  public ScheduleDetails pause(ScheduleAddress schedule, String note) {
    return transport.send(
        path(schedule).post("/pause").body(JsonObject.of("note", note)), DueJson::schedule);
  }

  /** Resumes a paused schedule. */
  public ScheduleDetails resume(ScheduleAddress schedule) {
    return transport.send(path(schedule).post("/resume"), DueJson::schedule);
  }

  /** Sends one occurrence now, in addition to the plan. */
  public Occurrence run(ScheduleAddress schedule) {
    return transport.send(path(schedule).post("/run"), DueJson::occurrence);
  }

  /**
   * Sends past occurrences that were not sent. Fields: {@code from}, {@code to}, {@code dryRun}.
   */
  public JsonObject backfill(ScheduleAddress schedule, JsonObject fields) {
    return transport.send(path(schedule).post("/backfill").body(fields)).body();
  }

  /** Returns the occurrences of the plan after a time; null means now. */
  public List<Occurrence> next(ScheduleAddress schedule, Instant after, int count) {
    return transport.send(
        path(schedule).below("/next").get().query("after", after).query("count", count),
        answer -> answer.objects("next", DueJson::occurrence));
  }

  /**
   * Lists the sent and skipped occurrences, newest first. Parameters: {@code from}, {@code to},
   * {@code outcome}.
   */
  public Listing<JsonObject> occurrences(ScheduleAddress schedule) {
    return Listing.of(
        transport, path(schedule).below("/occurrences"), "occurrences", Function.identity());
  }

  /** Deletes a schedule and its history. */
  public void delete(ScheduleAddress schedule) {
    transport.send(path(schedule).delete());
  }

  private static Request putRequest(ScheduleAddress schedule, ScheduleChange change) {
    return path(schedule).put(DueJson.json(change)).ifRevision(change.ifRevision());
  }
}
