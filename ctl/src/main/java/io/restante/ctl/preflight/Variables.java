package io.restante.ctl.preflight;

import java.util.Map;

/** The environment of the server. An empty variable counts as absent. */
public record Variables(Map<String, String> all) {
  String get(String name, String otherwise) {
    String value = all.getOrDefault(name, "");
    return value.isEmpty() ? otherwise : value;
  }

  boolean has(String name) {
    return get(name, null) != null;
  }

  boolean flag(String name, boolean otherwise) {
    return has(name) ? get(name, "").strip().matches("(?i)true|on") : otherwise;
  }

  @Override
  public String toString() {
    return "the variables " + all.keySet();
  }
}
