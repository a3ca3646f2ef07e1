package io.restante.spring.shop;

import io.restante.spring.RestanteTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class OrderService {
  private final JdbcTemplate database;
  private final RestanteTemplate restante;

  OrderService(JdbcTemplate database, RestanteTemplate restante) {
    this.database = database;
    this.restante = restante;
  }

  @Transactional
  public void place(Order order) {
    database.update("INSERT INTO orders VALUES (?, ?)", order.id(), order.item());
    restante.enqueue("shipping", order.id(), order);
  }
}
