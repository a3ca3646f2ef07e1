package org.example.guarded;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** GET returns the runs of an order, POST sends it to a queue of Artemis, and DELETE heals it. */
@WebServlet("/orders")
public class ControlServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Resource(lookup = "java:/ConnectionFactory")
  private transient ConnectionFactory factory;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.getWriter().print(OrderHandler.RUNS.getOrDefault(request.getParameter("order"), 0));
  }

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response) {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer()
          .setProperty("orderId", request.getParameter("order"))
          .send(jms.createQueue(request.getParameter("queue")), "payload");
    }
  }

  @Override
  protected void doDelete(HttpServletRequest request, HttpServletResponse response) {
    OrderHandler.HEALED.add(request.getParameter("order"));
  }
}
