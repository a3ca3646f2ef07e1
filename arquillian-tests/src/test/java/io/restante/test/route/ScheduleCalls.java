package io.restante.test.route;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import java.util.List;
import java.util.Map;

/** The requests for schedules and sagas. */
public final class ScheduleCalls {
  /** An instant to which no test moves the clock. */
  public static final String NEVER = "2100-01-01T00:00:00Z";

  private static final String SCHEDULES = "/restante/v1/domains/{domain}/schedules";
  private static final String SCHEDULE = SCHEDULES + "/{schedule}";
  private static final String SAGAS = "/restante/v1/domains/{domain}/sagas";
  private static final String SAGA = SAGAS + "/{saga}";
  private static final String MANAGE = "schedule:manage";
  private static final String MANAGE_SAGA = "saga:manage";

  static final List<Sample> SAMPLES =
      List.of(
          new Sample("GET", SCHEDULES, MANAGE, null),
          // A change, a run and a backfill also need the grant to send to the target.
          new Sample("PUT", SCHEDULE, MANAGE, "{\"catchUp\":3}"),
          new Sample("GET", SCHEDULE, MANAGE, null),
          // This also needs the grant to read the target.
          new Sample("GET", SCHEDULE + "/item", MANAGE, null),
          new Sample("DELETE", SCHEDULE, MANAGE, null),
          new Sample("POST", SCHEDULE + "/pause", MANAGE, "{\"note\":\"stocktaking\"}"),
          new Sample("POST", SCHEDULE + "/resume", MANAGE, null),
          new Sample("GET", SCHEDULE + "/next", MANAGE, null),
          new Sample("POST", SCHEDULE + "/run", MANAGE, null),
          new Sample(
              "POST",
              SCHEDULE + "/backfill",
              MANAGE,
              "{\"from\":\"2026-01-01T00:00:00Z\",\"to\":\"2026-01-03T00:00:00Z\"}"),
          new Sample("GET", SCHEDULE + "/occurrences", MANAGE, null),
          new Sample("GET", SAGAS, MANAGE_SAGA, null),
          new Sample("PUT", SAGA, MANAGE_SAGA, "{\"data\":{}}"),
          new Sample("GET", SAGA, MANAGE_SAGA, null),
          new Sample("POST", SAGA + "/complete", MANAGE_SAGA, "{}"),
          new Sample("POST", SAGA + "/cancel", MANAGE_SAGA, "{}"));

  private ScheduleCalls() {}

  /** Returns true if the route is for one schedule or one saga. */
  public static boolean covers(Route route) {
    return route.template().startsWith(SCHEDULE) || route.template().startsWith(SAGA);
  }

  /**
   * Creates a schedule and a saga for which all routes succeed. Both have the name of the queue,
   * and an item with the payload for it. The payload is also the data of the saga. Neither becomes
   * due during the tests.
   *
   * @return the parameters {@code domain}, {@code schedule} and {@code saga}
   */
  public static Map<String, String> create(RestQueue queue, String payload) {
    Map<String, String> item = Map.of("queue", queue.name(), "payload", payload);
    queue
        .caller()
        .put(schedule(queue), Map.of("cron", "0 0 * * *", "from", NEVER, "send", item))
        .expect(201);
    Map<String, Object> saga =
        Map.of(
            "data", payload,
            "steps", List.of(Map.of("step", "reserve", "undo", item)),
            "deadline", Map.of("at", NEVER, "send", item));
    queue.caller().with("If-None-Match", "*").put(saga(queue), saga).expect(201);
    return Map.of("domain", queue.domain(), "schedule", queue.name(), "saga", queue.name());
  }

  /** Does the same as {@link #create(RestQueue, String)} for a new queue. */
  public static Map<String, String> create(TestDomain fixture) {
    return create(RestQueue.in(fixture, Map.of()), "text");
  }

  /** Returns the path of the schedule that has the name of the queue. */
  public static String schedule(RestQueue queue) {
    return "/domains/%s/schedules/%s".formatted(queue.domain(), queue.name());
  }

  /** Returns the path of the saga that has the name of the queue. */
  public static String saga(RestQueue queue) {
    return "/domains/%s/sagas/%s".formatted(queue.domain(), queue.name());
  }

  /** Runs the schedule that has the name of the queue. */
  public static Reply run(RestQueue queue) {
    return queue.caller().post(schedule(queue) + "/run", null);
  }

  /** Cancels the unchanged saga that has the name of the queue. */
  public static Reply cancel(RestQueue queue) {
    return queue.caller().with("If-Match", "\"1\"").post(saga(queue) + "/cancel", "{}");
  }
}
