package io.restante.test.schedule;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A schedule that one caller uses over REST. */
record RestSchedule(RestClient caller, String domain, String name) {
  RestSchedule as(TestPrincipal principal) {
    return new RestSchedule(principal.client(), domain, name);
  }

  /** Returns the same schedule, whose requests have one more header. */
  RestSchedule with(String header, String value) {
    return new RestSchedule(caller.with(header, value), domain, name);
  }

  String path() {
    return "/domains/" + domain + "/schedules/" + name;
  }

  Reply put(Map<String, ?> fields) {
    return caller.put(path(), fields);
  }

  Reply dryRun(Map<String, ?> fields) {
    return caller.put(path() + "?dryRun=true", fields);
  }

  Reply get() {
    return caller.get(path());
  }

  /** Returns the state, followed by the code of the refusal if there is one. */
  String state() {
    JsonNode shown = get().expect(200).json();
    return (shown.path("state").asText() + " " + shown.at("/refusal/code").asText()).strip();
  }

  Reply delete() {
    return caller.delete(path());
  }

  Reply pause() {
    return caller.post(path() + "/pause", Map.of());
  }

  Reply pause(String note) {
    return caller.post(path() + "/pause", Map.of("note", note));
  }

  Reply resume() {
    return caller.post(path() + "/resume", null);
  }

  Reply run() {
    return caller.post(path() + "/run", null);
  }

  Reply backfill(Map<String, ?> fields) {
    return caller.post(path() + "/backfill", fields);
  }

  Reply next(String query) {
    return caller.get(path() + "/next?" + query);
  }

  Reply occurrences(String query) {
    return caller.get(path() + "/occurrences?" + query);
  }

  /** Returns all entries of the history, oldest first. */
  List<JsonNode> history() {
    return history(100);
  }

  /** Reads the history in pages of this size. Returns it oldest first. */
  List<JsonNode> history(int limit) {
    List<JsonNode> entries = new ArrayList<>();
    String cursor = "";
    JsonNode page;
    do {
      page = occurrences("limit=" + limit + cursor).expect(200).json();
      page.path("occurrences").forEach(entry -> entries.add(0, entry));
      cursor = "&cursor=" + page.path("nextCursor").asText();
    } while (page.path("hasMore").asBoolean());
    return entries;
  }

  ResourceRows rows() {
    return ResourceRows.of("schedule", domain, name);
  }
}
