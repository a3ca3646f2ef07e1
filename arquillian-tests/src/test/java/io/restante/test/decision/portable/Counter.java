package io.restante.test.decision.portable;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.List;

/** Orders an item, and shows the receipts and the rows that follow. */
@WebServlet("/*")
@JMSDestinationDefinition(
    name = "java:app/sales",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "sales")
@JMSDestinationDefinition(
    name = "java:app/receipts",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "receipts")
public class Counter extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @PersistenceContext private transient EntityManager entities;
  @Inject private transient JMSContext jms;
  @Resource private transient UserTransaction transaction;

  @Resource(lookup = "java:app/sales")
  private transient Destination sales;

  @Resource(lookup = "java:app/receipts")
  private transient Destination receipts;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws ServletException, IOException {
    try {
      transaction.begin();
      // The read gives the transaction a snapshot that is older than the table of decisions.
      entities.persist(new Sale("ordered after " + rows().size()));
      jms.createProducer().send(sales, "lamp");
      transaction.commit();
    } catch (Exception e) {
      throw new ServletException(e);
    }
    try (JMSConsumer consumer = jms.createConsumer(receipts)) {
      for (int i = 0; i < 3; i++) {
        response.getWriter().println(consumer.receiveBody(String.class, 20_000));
      }
    }
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    rows().forEach(response.getWriter()::println);
  }

  private List<?> rows() {
    return entities.createNativeQuery("SELECT item FROM sale ORDER BY item").getResultList();
  }
}
