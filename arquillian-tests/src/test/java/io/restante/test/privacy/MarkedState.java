package io.restante.test.privacy;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.route.ScheduleCalls;
import java.util.List;
import java.util.Map;

/** Stores marked content in records, schedules and sagas. Each method returns the responses. */
final class MarkedState {
  private MarkedState() {}

  static List<Reply> records(TestDomain fixture, String mark, String key) {
    RestCollection stock =
        RestCollection.in(fixture, Map.of("maxRecords", 2, "maxRecordBytes", 99));
    stock.write("damaged", mark).expect(201);
    stock.damage("damaged");
    return List.of(
        stock.as(stock.caller().withKey(key)).write("kept", mark).expect(201),
        stock.read("kept").expect(200),
        stock.ifAbsent().write("kept", mark).expect(409),
        stock.write("kept", mark.repeat(9)).expect(400),
        stock.write("third", mark).expect(429),
        stock.read("damaged").expect(500));
  }

  static List<Reply> schedulesAndSagas(TestDomain fixture, String mark, String key) {
    RestQueue target = RestQueue.in(fixture, Map.of("maxStoredMessages", 1));
    ScheduleCalls.create(target.as(fixture.admin().withKey(key)), mark);
    RestClient caller = fixture.admin().with("If-Match", "\"1\"");
    Map<String, String> malformed = Map.of("mailbox", fixture.mailbox().name(), "body", mark + "!");
    Map<String, String> other = Map.of("queue", target.name(), "payload", mark + " another");
    return List.of(
        caller.put(ScheduleCalls.schedule(target), Map.of("send", malformed)).expect(400),
        caller.put(ScheduleCalls.saga(target), step(mark, malformed)).expect(400),
        caller.put(ScheduleCalls.saga(target), step(mark, other)).expect(409),
        caller.get(ScheduleCalls.saga(target)).expect(200),
        ScheduleCalls.run(target).expect(201),
        ScheduleCalls.run(target).expect(429),
        ScheduleCalls.cancel(target).expect(429));
  }

  private static Map<String, Object> step(String data, Map<String, String> undo) {
    return Map.of("data", data, "steps", List.of(Map.of("step", "reserve", "undo", undo)));
  }
}
