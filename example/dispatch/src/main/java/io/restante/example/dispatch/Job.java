package io.restante.example.dispatch;

import jakarta.json.Json;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A delivery by one driver. Each change is a new revision, which has its own envelope. */
@Entity
public class Job {
  @Id private long id;
  private String driver;
  private String address;
  private boolean cancelled;
  private int revision;
  private String envelopeId;
  private String outcome;
  private String receipt = "";

  protected Job() {}

  Job(long id, String driver, String address) {
    this.id = id;
    this.driver = driver;
    revise(address, false);
  }

  void change(String newAddress) {
    revise(newAddress, false);
  }

  void cancel() {
    revise(address, true);
  }

  // A new id for each revision: Restante refuses a known id with another body.
  private void revise(String newAddress, boolean isCancelled) {
    address = newAddress;
    cancelled = isCancelled;
    revision++;
    envelopeId = key() + "-v" + revision;
    outcome = "PENDING";
  }

  String key() {
    return "job-" + id;
  }

  String driver() {
    return driver;
  }

  String envelopeId() {
    return envelopeId;
  }

  boolean isCancelled() {
    return cancelled;
  }

  String toJson() {
    return Json.createObjectBuilder()
        .add("job", id)
        .add("address", address)
        .add("cancelled", cancelled)
        .add("outcome", outcome)
        .add("receipt", receipt)
        .build()
        .toString();
  }
}
