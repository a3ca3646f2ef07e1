package io.restante.inbox.service;

import io.restante.access.Caller;
import io.restante.identifier.Address;
import java.util.Optional;

/** The queues and groups from which MDBs receive. Their readers may see what a failure quotes. */
public interface FailureSources {
  /** Returns a text that names this source, and no later one with the same name. */
  Optional<String> reference(Address source);

  /** Returns whether the caller may read whole payloads there, or nothing if the source is gone. */
  Optional<Boolean> mayRead(Caller caller, String reference);
}
