package io.restante.bench.step.application;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The row that a step writes. */
@Entity
@Table(name = "bench_step")
public class StepRow {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private Long id;

  private String message;

  protected StepRow() {}

  StepRow(String message) {
    this.message = message;
  }

  @Override
  public String toString() {
    return id + " " + message;
  }
}
