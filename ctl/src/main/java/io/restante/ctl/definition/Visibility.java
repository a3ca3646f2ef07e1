package io.restante.ctl.definition;

import io.restante.access.Capability;
import io.restante.client.json.JsonObject;
import io.restante.ctl.api.Api;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the grants that a caller lacks to see all definitions of a domain. The lists of the API
 * leave hidden things out, and a file without them would let an administrator prune them.
 */
public final class Visibility {
  private static final List<Need> NEEDS =
      List.of(
          new Need("queues/", Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT),
          new Need("queues/", Capability.TRANSFER_OPERATE),
          new Need("mailboxes/", Capability.MAILBOX_MANAGE, Capability.MAILBOX_INSPECT),
          new Need("topics/", Capability.TOPIC_READ),
          new Need("topics/", Capability.GROUP_MANAGE),
          new Need("collections/", Capability.RECORD_MANAGE),
          new Need("schedules/", Capability.SCHEDULE_MANAGE));

  /** One of some capabilities on all resources of a kind. */
  private record Need(String prefix, List<Capability> capabilities) {
    Need(String prefix, Capability... capabilities) {
      this(prefix, List.of(capabilities));
    }

    boolean isMetBy(JsonObject grant) {
      String resource = grant.text("resource");
      return resource.endsWith("*")
          && prefix.startsWith(resource.substring(0, resource.length() - 1))
          && Stream.concat(Stream.of(Capability.ADMIN), capabilities.stream())
              .anyMatch(each -> each.text().equals(grant.text("capability")));
    }
  }

  private Visibility() {}

  /** Returns the missing grants, each as {@code capability on pattern}. */
  public static List<String> missingGrants(Api api, String domain) {
    List<JsonObject> held = grantsIn(api, domain);
    return NEEDS.stream()
        .filter(need -> held.stream().noneMatch(need::isMetBy))
        .map(need -> need.capabilities().get(0).text() + " on " + need.prefix() + "*")
        .toList();
  }

  /** Returns true if the caller sees the pushes of all queues. */
  static boolean showsPushes(Api api, String domain) {
    return grantsIn(api, domain).stream()
        .anyMatch(new Need("queues/", Capability.QUEUE_MANAGE)::isMetBy);
  }

  private static List<JsonObject> grantsIn(Api api, String domain) {
    return api.whoami().objects("grants").stream()
        .filter(grant -> List.of("*", domain).contains(grant.text("domain")))
        .toList();
  }
}
