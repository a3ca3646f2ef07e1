package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.http.Transport;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.saga.SagaDetails;
import io.restante.saga.SagaStatus;
import java.util.Optional;

/**
 * The requests for sagas. If a saga has another revision than a call names, the call fails with
 * {@code REVISION_CONFLICT}.
 */
public final class SagaRequests {
  private final Transport transport;

  public SagaRequests(Transport transport) {
    this.transport = transport;
  }

  /** Begins a saga that does not exist yet. */
  public SagaStatus begin(SagaAddress saga, SagaChange change) {
    return change(saga, 0, change);
  }

  /** Replaces the data and the deadline of a saga, and adds steps. */
  public SagaStatus change(SagaAddress saga, long revision, SagaChange change) {
    return transport.send(
        path(saga).put(DueJson.json(change)).ifRevision(revision), DueJson::sagaStatus);
  }

  /** Completes a saga. If {@code data} is null, the saga keeps its data. */
  public SagaStatus complete(SagaAddress saga, long revision, String data) {
    return transport.send(
        path(saga).post("/complete").body(DueJson.data(data)).ifRevision(revision),
        DueJson::sagaStatus);
  }

  /** Cancels a saga and sends its undo items. If {@code data} is null, the saga keeps its data. */
  public SagaStatus cancel(SagaAddress saga, long revision, String data) {
    return transport.send(
        path(saga).post("/cancel").body(DueJson.data(data)).ifRevision(revision),
        DueJson::sagaStatus);
  }

  /** Returns a saga with its data, steps and deadline. */
  public Optional<SagaDetails> find(SagaAddress saga) {
    return transport.find(path(saga).get(), DueJson::saga);
  }

  /**
   * Lists the sagas that the caller manages. Parameters: {@code prefix}, {@code state}, {@code
   * overdue}.
   */
  public Listing<SagaStatus> list(String domain) {
    return Listing.of(transport, path("/domains/{}/sagas", domain), "sagas", DueJson::sagaStatus);
  }
}
