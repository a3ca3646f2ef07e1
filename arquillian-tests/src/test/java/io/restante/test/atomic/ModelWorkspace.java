package io.restante.test.atomic;

import io.restante.test.atomic.ModelCommand.Change;
import io.restante.test.atomic.ModelCommand.Kind;
import io.restante.test.atomic.ModelCommand.Lease;
import io.restante.test.atomic.ModelCommand.Output;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The expected state of a {@link Workspace} whose topic has one group. */
final class ModelWorkspace {
  static final int MAX_RECORDS = 4;

  private final Map<Kind, Integer> limits = new EnumMap<>(Kind.class);
  private final List<Output> outputs = new ArrayList<>();
  private final List<Lease> leases = new ArrayList<>();
  private final List<Lease> acknowledged = new ArrayList<>();
  private final Map<String, Value> records = new HashMap<>();
  private long lastRevision;

  /** The content of a record. */
  record Value(int value, long revision) {
    static final Value ABSENT = new Value(0, 0);
  }

  /**
   * The expected outcome of a command.
   *
   * @param after the state if the command is committed
   * @param fields values in the receipt, by their JSON pointers
   * @param refusals error codes, by the places of the refused members
   */
  record Outcome(ModelWorkspace after, Map<String, Object> fields, Map<String, String> refusals) {}

  /** Runs all members on a copy of this state. */
  Outcome run(ModelCommand command) {
    ModelWorkspace after = copy();
    Outcome outcome = new Outcome(after, new HashMap<>(), new LinkedHashMap<>());
    run("acks", command.acks(), after::acknowledge, outcome);
    run("records", command.records(), after::change, outcome);
    for (Kind kind : Kind.values()) {
      run(kind.list(), command.outputs(kind), after::add, outcome);
    }
    return outcome;
  }

  private static <M> void run(
      String list, List<M> members, Function<M, Map<String, ?>> rule, Outcome outcome) {
    for (int i = 0; i < members.size(); i++) {
      Map<String, ?> result = rule.apply(members.get(i));
      if (result.get("code") instanceof String code) {
        outcome.refusals().put(list + "[" + i + "]", code);
      } else {
        String entry = "/" + list + "/" + i + "/";
        result.forEach((field, value) -> outcome.fields().put(entry + field, value));
      }
    }
  }

  private ModelWorkspace copy() {
    ModelWorkspace copy = new ModelWorkspace();
    copy.limits.putAll(limits);
    copy.outputs.addAll(outputs);
    copy.leases.addAll(leases);
    copy.acknowledged.addAll(acknowledged);
    copy.records.putAll(records);
    copy.lastRevision = lastRevision;
    return copy;
  }

  Map<String, ?> acknowledge(Lease lease) {
    if (!leases.remove(lease)) {
      return Map.of("code", "STALE_LEASE");
    }
    acknowledged.add(lease);
    return Map.of("result", "ACKED");
  }

  private Map<String, ?> change(Change change) {
    String key = change.key();
    if (change.fields().get("ifRevision") instanceof Long expected
        && expected != record(key).revision()) {
      return Map.of("code", "REVISION_CONFLICT");
    }
    if (change.fields().get("value") instanceof Integer value) {
      if (!records.containsKey(key) && records.size() == MAX_RECORDS) {
        return Map.of("code", "RESOURCE_EXHAUSTED");
      }
      records.put(key, new Value(value, ++lastRevision));
      return Map.of("revision", lastRevision);
    }
    if (change.fields().containsKey("delete")) {
      records.remove(key);
    }
    return Map.of("revision", "");
  }

  private Map<String, ?> add(Output output) {
    Kind kind = output.kind();
    boolean duplicate = outputs.contains(output);
    if (!duplicate) {
      if (ids(kind).contains(output.id())) {
        return Map.of("code", kind.conflict);
      }
      if (stored(kind) >= limits.get(kind)) {
        return Map.of("code", kind.full);
      }
      outputs.add(output);
    }
    return kind == Kind.EVENTS
        ? Map.of("duplicate", duplicate, "position", ids(kind).indexOf(output.id()) + 1)
        : Map.of("duplicate", duplicate);
  }

  /** Sets the limit of a resource so that it has this much room. Returns the limit. */
  int makeRoom(Kind kind, int room) {
    limits.put(kind, stored(kind) + room);
    return limits.get(kind);
  }

  /** Returns how many outputs count for the limit. Acknowledged events stay in their topic. */
  int stored(Kind kind) {
    return ids(kind).size() - (kind == Kind.MESSAGES ? ids(acknowledged, kind).size() : 0);
  }

  /** Returns the ids of all outputs that were ever stored, in their order. */
  List<String> ids(Kind kind) {
    return outputs.stream().filter(each -> each.kind() == kind).map(Output::id).toList();
  }

  private static List<String> ids(List<Lease> deliveries, Kind kind) {
    return deliveries.stream().filter(each -> each.kind() == kind).map(Lease::id).toList();
  }

  /** Returns the ids that a receive can lease. */
  List<String> available(Kind kind) {
    List<String> available = new ArrayList<>(ids(kind));
    available.removeAll(ids(leases, kind));
    available.removeAll(ids(acknowledged, kind));
    return available;
  }

  /** Returns the valid leases. A receive adds to this list, and a release removes from it. */
  List<Lease> leases() {
    return leases;
  }

  Value record(String key) {
    return records.getOrDefault(key, Value.ABSENT);
  }
}
