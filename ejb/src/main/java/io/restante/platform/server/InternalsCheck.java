package io.restante.platform.server;

import io.restante.platform.config.ProcessState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * Warns of each feature whose internals the server lacks. The node starts all the same, because the
 * callers of a missing member refuse their work, or take a slower path that is safe.
 */
public final class InternalsCheck {
  private static final Logger LOG = Logger.getLogger(InternalsCheck.class);

  /** The classes of one server. */
  interface Classes {
    Class<?> load(ServerClass type) throws ReflectiveOperationException;
  }

  private InternalsCheck() {}

  public static void run() {
    warnings(List.of(ServerMember.values()), ServerClass::load).forEach(LOG::warn);
    if (!ProcessState.isShown()) {
      LOG.warn(ServerFeature.PROCESS_STATE.warning(ProcessState.MBEAN));
    }
  }

  static List<String> warnings(List<ServerMember> members, Classes server) {
    Map<ServerFeature, List<String>> missing = new EnumMap<>(ServerFeature.class);
    for (ServerMember member : members) {
      if (!exists(member, server)) {
        missing.computeIfAbsent(member.feature(), first -> new ArrayList<>()).add(member.label());
      }
    }
    return missing.entrySet().stream()
        .map(each -> each.getKey().warning(String.join(", ", each.getValue())))
        .toList();
  }

  private static boolean exists(ServerMember member, Classes server) {
    try {
      return member.isIn(server.load(member.owner()));
    } catch (ReflectiveOperationException | LinkageError | RuntimeException failure) {
      LOG.debugf(failure, "The class of %s cannot be loaded.", member.label());
      return false;
    }
  }
}
