package io.restante.ctl.preflight;

import io.restante.client.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** The results of the checks, in their order. */
public final class Findings {
  private final List<JsonObject> all = new ArrayList<>();

  public List<JsonObject> all() {
    return all;
  }

  public boolean passed() {
    return all.stream().noneMatch(finding -> finding.text("result").equals("FAILED"));
  }

  void ok(String check, String detail) {
    add("OK", check, detail);
  }

  /** Notes something with which a node starts, but should not run. */
  public void warn(String check, String detail) {
    add("WARNING", check, detail);
  }

  void fail(String check, String detail) {
    add("FAILED", check, detail);
  }

  void require(boolean met, String check, String found, String advice) {
    add(met ? "OK" : "FAILED", check, met ? found : found + ' ' + advice);
  }

  void recommend(boolean met, String check, String found, String advice) {
    add(met ? "OK" : "WARNING", check, met ? found : found + ' ' + advice);
  }

  private void add(String result, String check, String detail) {
    all.add(JsonObject.of("check", check).with("result", result).with("detail", detail));
  }
}
