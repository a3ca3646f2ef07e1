package io.restante.test.compatibility.java;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reads the grants of a principal and stores them again, with the client of the last release. */
public final class GrantsProgram implements UnaryOperator<List<String>> {

  /** Takes the endpoint, the token and the name of the principal. Returns its capabilities. */
  @Override
  public List<String> apply(List<String> arguments) {
    try (RestanteClient client =
        RestanteClient.builder().endpoint(arguments.get(0)).token(() -> arguments.get(1)).build()) {
      String id =
          client.principals().list().stream()
              .filter(principal -> principal.text("name").equals(arguments.get(2)))
              .findFirst()
              .orElseThrow()
              .text("principalId");
      JsonObject policy = client.principals().grants(id);
      return client
          .principals()
          .putGrants(id, policy.number("policyEpoch"), policy.objects("grants"))
          .objects("grants", grant -> grant.text("capability"));
    }
  }
}
