package io.restante.test.portability.shop;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Sends numbered texts, and answers with the provider of {@code java:/ConnectionFactory}. */
@WebServlet("/*")
@JMSDestinationDefinition(
    name = "java:/jms/queue/invoices",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "invoices")
@JMSDestinationDefinition(
    name = "java:/jms/topic/prices",
    interfaceName = "jakarta.jms.Topic",
    destinationName = "prices")
public class SendServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Inject private transient JMSContext jms;

  @Resource(lookup = "java:/ConnectionFactory")
  private transient ConnectionFactory local;

  @Resource(lookup = "java:/jms/queue/invoices")
  private transient Queue invoices;

  @Resource(lookup = "java:/jms/topic/prices")
  private transient Topic prices;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    for (int i = 0; i < Integer.parseInt(request.getParameter("count")); i++) {
      String text = request.getParameter("text") + "-" + i;
      jms.createProducer().send(invoices, text).send(prices, text);
    }
    response.getWriter().print(Receipts.providerOf(local));
  }
}
