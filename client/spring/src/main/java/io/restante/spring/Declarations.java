package io.restante.spring;

import io.restante.client.RestanteClient;
import io.restante.client.error.RestanteClientException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** Creates the resources that are beans, once for each value of {@code restante.domain}. */
final class Declarations {
  private final RestanteClient client;
  private final List<RestanteResource> resources;
  private final Supplier<String> domain;
  private String doneFor;

  Declarations(RestanteClient client, List<RestanteResource> resources, Supplier<String> domain) {
    this.client = client;
    this.resources =
        resources.stream().sorted(Comparator.comparing(RestanteResource::kind)).toList();
    this.domain = domain;
  }

  synchronized void createMissing() {
    if (!domain.get().equals(doneFor)) {
      createMissing(resources);
      doneFor = domain.get();
    }
  }

  void createMissing(List<RestanteResource> wanted) {
    for (RestanteResource resource : wanted) {
      try {
        resource.createIfMissing(client, domain.get());
      } catch (RestanteClientException failure) {
        throw new IllegalStateException(
            "The %s cannot be created: %s To start without creating it, set restante.create-resources=false."
                .formatted(resource, failure.detail()),
            failure);
      }
    }
  }
}
