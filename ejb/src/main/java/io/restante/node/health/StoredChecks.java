package io.restante.node.health;

import io.restante.platform.database.JsonList;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import java.io.StringReader;
import java.util.List;
import java.util.Map;

/**
 * The column {@code node.checks}: an array with name, status and detail for each check. The first
 * check has the commit of the node as a fourth value, which earlier builds ignore. So the commit
 * needs no migration, and goes when another build takes over the row.
 *
 * @param commit null if it is unknown
 */
record StoredChecks(List<HealthCheck> checks, String commit) {
  private static final JsonReaderFactory READERS = Json.createReaderFactory(Map.of());

  static StoredChecks read(String column) {
    if (column == null) {
      return new StoredChecks(List.of(), null);
    }
    try (JsonReader json = READERS.createReader(new StringReader(column))) {
      List<JsonArray> checks = json.readArray().getValuesAs(JsonArray.class);
      return new StoredChecks(
          checks.stream().map(StoredChecks::checkOf).toList(),
          checks.isEmpty() ? null : checks.get(0).getString(3, null));
    }
  }

  String write() {
    return JsonList.of(
        checks,
        (check, json) -> {
          json.writeStartArray().write(check.name()).write(check.status().name());
          JsonList.write(json, check.detail());
          if (commit != null && check.equals(checks.get(0))) {
            json.write(commit);
          }
          json.writeEnd();
        });
  }

  private static HealthCheck checkOf(JsonArray values) {
    return new HealthCheck(
        values.getString(0),
        HealthCheck.Status.valueOf(values.getString(1)),
        values.getString(2, null));
  }
}
