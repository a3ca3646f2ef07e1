package io.restante.spring.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.junit.RestanteTest;
import io.restante.junit.TestRestante;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;

/** The test that the README shows. */
@Tag("system")
@SpringBootTest
@RestanteTest(database = true)
class ShippingIT {
  @Autowired OrderService orders;
  @Autowired JdbcTemplate database;

  @Test
  void anOrderIsShipped(TestRestante restante) {
    orders.place(new Order("order-17", "lamp"));

    restante.awaitAcknowledged("shipping", "order-17");
    String sql = "SELECT item FROM shipments WHERE id = 'order-17'";
    assertThat(database.queryForObject(sql, String.class)).isEqualTo("lamp");
  }
}
