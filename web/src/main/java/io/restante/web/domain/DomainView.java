package io.restante.web.domain;

import io.restante.engine.resource.DomainState;
import io.restante.web.connection.LongLists;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A domain. */
@Schema(name = "Domain")
public record DomainView(String domain, Instant createdAt) {
  static DomainView of(DomainState state) {
    return new DomainView(state.name(), state.createdAt());
  }

  /** All domains. */
  @Schema(name = "DomainList")
  public record Page(Iterable<DomainView> domains) implements LongLists.Page {
    @Override
    public Iterable<?> list() {
      return domains;
    }
  }
}
