package io.restante.spring.shop;

import io.restante.spring.RestanteListener;
import io.restante.spring.RestanteTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class Shipping {
  private final JdbcTemplate database;
  private final RestanteTemplate restante;

  Shipping(JdbcTemplate database, RestanteTemplate restante) {
    this.database = database;
    this.restante = restante;
  }

  @RestanteListener(queue = "shipping")
  @Transactional
  public void ship(Order order) {
    if (restante.once("shipping", order.id())) {
      database.update("INSERT INTO shipments VALUES (?, ?)", order.id(), order.item());
    }
  }
}
