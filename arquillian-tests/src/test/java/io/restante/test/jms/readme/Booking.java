package io.restante.test.jms.readme;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

@Entity
public class Booking {
  @Id @GeneratedValue Long id;
}
