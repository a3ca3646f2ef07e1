package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.AtomicCommand;
import io.restante.client.request.RecordRequests;
import io.restante.client.request.SagaRequests;
import io.restante.client.request.ScheduleRequests;
import io.restante.due.SendItem;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.StoredRecord;
import io.restante.record.WriteOptions;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.saga.SagaDetails;
import io.restante.saga.SagaState;
import io.restante.saga.SagaStatus;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.ScheduleDetails;
import io.restante.schedule.SchedulePlan;
import io.restante.schedule.SchedulePolicy;
import io.restante.schedule.ScheduleState;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.EventDetails;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Calls each route of records, schedules, sagas and atomic commands, for {@link EveryRouteIT}. */
record StateScenarios(RestanteClient client, TestDomain fixture) {
  Stream<Executable> all() {
    return Stream.of(this::records, this::schedules, this::sagas, this::sagasInCommands);
  }

  private void records() {
    RecordRequests records = client.records();
    CollectionAddress collection = new CollectionAddress(fixture.domain(), "c");
    RecordAddress record = new RecordAddress(collection, "a:b");
    records.putCollection(collection, JsonObject.EMPTY);
    WriteOptions create = new WriteOptions(0L, 3_600L);
    long revision = records.put(record, "[1]", create);
    assertThatThrownBy(() -> records.put(record, "2", create))
        .hasMessageStartingWith("REVISION_CONFLICT");
    assertThat(records.get(record).orElseThrow().value()).isEqualTo("[1]");
    assertThat(records.list(collection))
        .extracting(StoredRecord::revision)
        .containsExactly(revision);
    assertThat(records.collections(fixture.domain()))
        .containsExactly(records.findCollection(collection).orElseThrow());
    records.delete(record, revision);
    assertThat(records.get(record)).isEmpty();
    records.deleteCollection(collection, false);
  }

  private void schedules() {
    ScheduleRequests schedules = client.schedules();
    ScheduleAddress schedule = new ScheduleAddress(fixture.domain(), "yearly");
    SchedulePlan plan = SchedulePlan.cron("0 9 1 1 *", "Europe/Berlin");
    for (SendItem item : items()) {
      assertThat(schedules.preview(schedule, ScheduleChange.of(plan, item)).target())
          .isEqualTo(item.target());
    }
    assertThat(schedules.find(schedule)).isEmpty();
    SchedulePolicy policy = new SchedulePolicy(1, 200, 3_000, 0, SchedulePolicy.Overlap.SKIP);
    ScheduleDetails created =
        schedules.put(schedule, new ScheduleChange(plan, items().get(0), policy, 0L));
    assertThat(created.policy()).isEqualTo(policy);
    assertThat("queues/" + schedules.item(schedule).text("queue")).isEqualTo(created.target());
    assertThat(created.plan().expression()).isEqualTo(plan.expression());
    assertThat(schedules.next(schedule, null, 2))
        .extracting(next -> next.dueAt().getHour())
        .containsExactly(9, 9);
    assertThat(schedules.pause(schedule, "holiday").pause().note()).isEqualTo("holiday");
    assertThat(schedules.resume(schedule).state()).isEqualTo(ScheduleState.ACTIVE);
    String messageId = schedules.run(schedule).messageId();
    assertThat(schedules.occurrences(schedule))
        .extracting(sent -> sent.text("messageId"))
        .contains(messageId);
    Instant now = TestServer.now();
    schedules.backfill(
        schedule, JsonObject.of("from", now.minusSeconds(120)).with("to", now.minusSeconds(60)));
    assertThat(schedules.list(fixture.domain()))
        .extracting(ScheduleDetails::schedule)
        .containsExactly("yearly");
    schedules.delete(schedule);
  }

  private void sagas() {
    SagaRequests sagas = client.sagas();
    SagaAddress saga = new SagaAddress(fixture.domain(), "trip-1");
    SagaChange change =
        new SagaChange(
            "[1]",
            List.of(
                new SagaChange.Step("hotel", items().get(0)), new SagaChange.Step("mail", null)),
            new SagaChange.Deadline(TestServer.now().plusSeconds(3_600), null, true));
    SagaStatus begun = sagas.begin(saga, change);
    SagaDetails details = sagas.find(saga).orElseThrow();
    assertThat(details)
        .isEqualTo(new SagaDetails(begun, "[1]", details.steps(), change.deadline().at(), true));
    assertThat(details.steps())
        .extracting(SagaDetails.RecordedStep::step)
        .containsExactly("hotel", "mail");
    sagas.cancel(saga, begun.revision(), null);
    SagaAddress other = new SagaAddress(fixture.domain(), "trip-2");
    sagas.complete(other, sagas.begin(other, change).revision(), "2");
    assertThat(sagas.list(fixture.domain()).where("prefix", "trip"))
        .extracting(SagaStatus::state)
        .containsExactly(SagaState.CANCELLED, SagaState.COMPLETED);
  }

  private void sagasInCommands() {
    SagaAddress first = new SagaAddress(fixture.domain(), "atomic-1");
    SagaAddress second = new SagaAddress(fixture.domain(), "atomic-2");
    SagaChange change = new SagaChange("1", List.of(), null);
    client.commands().execute(AtomicCommand.create().begin(first, change).begin(second, change));
    client
        .commands()
        .execute(
            AtomicCommand.create()
                .cancel(first, revision(first), null)
                .complete(second, revision(second), "2"));
    assertThat(client.sagas().list(fixture.domain()).where("prefix", "atomic"))
        .extracting(SagaStatus::state)
        .containsExactly(SagaState.CANCELLED, SagaState.COMPLETED);
  }

  private long revision(SagaAddress saga) {
    return client.sagas().find(saga).orElseThrow().status().revision();
  }

  private List<SendItem> items() {
    return List.of(
        SendItem.message(RestQueue.in(fixture, Map.of()).name(), "1"),
        new SendItem.ToTopic(
            RestTopic.in(fixture, Map.of()).name(),
            "t",
            "k",
            "1",
            Map.of(),
            EventDetails.NONE,
            null),
        new SendItem.ToMailbox(fixture.mailbox().name(), new byte[1], 1, null, null, null, null));
  }
}
