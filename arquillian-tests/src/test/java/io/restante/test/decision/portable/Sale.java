package io.restante.test.decision.portable;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row of a table that Flyway creates. */
@Entity
@Table(name = "sale")
public class Sale {
  @Id private String item;

  protected Sale() {}

  Sale(String item) {
    this.item = item;
  }

  @Override
  public String toString() {
    return item;
  }
}
