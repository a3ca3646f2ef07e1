package io.restante.junit;

import io.restante.client.json.JsonObject;
import io.restante.client.request.PrincipalRequests;
import java.util.ArrayList;
import java.util.List;

/** Adds grants to the principals as which a deployed archive calls Restante. */
final class ApplicationGrants {
  /** If a test created this principal, the server would not give it its default grants. */
  private static final String OF_JMS = "applications";

  private ApplicationGrants() {}

  /**
   * Returns the id of the principal. Holds a lock, because concurrent changes of grants conflict.
   */
  static synchronized String add(PrincipalRequests principals, String name, JsonObject grant) {
    String id =
        principals.list(name).stream()
            .filter(principal -> principal.text("name").equals(name))
            .findFirst()
            .orElseGet(() -> create(principals, name))
            .text("principalId");
    JsonObject policy = principals.grants(id);
    List<JsonObject> grants = new ArrayList<>(policy.objects("grants"));
    grants.add(grant);
    List<String> warnings =
        new ArrayList<>(
            principals.putGrants(id, policy.number("policyEpoch"), grants).texts("warnings"));
    warnings.removeAll(policy.texts("warnings"));
    if (!warnings.isEmpty()) {
      throw new IllegalArgumentException(String.join(" ", warnings));
    }
    return id;
  }

  private static JsonObject create(PrincipalRequests principals, String name) {
    if (name.equals(OF_JMS)) {
      throw new IllegalStateException(
          "The first MDB or JMS connection creates the principal applications. Add this grant after that.");
    }
    return principals.create(JsonObject.of("name", name).with("kind", "APPLICATION"));
  }
}
