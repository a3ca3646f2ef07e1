package io.restante.test.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An order of the shop, for the example of docs/guides/session-beans.md. */
@Entity
public class Order {
  @Id private String number;

  protected Order() {}

  public Order(String number) {
    this.number = number;
  }

  public String number() {
    return number;
  }
}
