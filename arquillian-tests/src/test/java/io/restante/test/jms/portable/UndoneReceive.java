package io.restante.test.jms.portable;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.resource.ConnectionFactoryDefinition;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;

/** Receives with a factory that has only defaults, and rolls back. Answers if it got a message. */
@ConnectionFactoryDefinition(
    name = "java:app/jms/defaults",
    interfaceName = "jakarta.jms.ConnectionFactory",
    resourceAdapter = "restante")
@WebServlet("/*")
public class UndoneReceive extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Resource(lookup = "java:app/jms/defaults")
  private transient ConnectionFactory factory;

  @Resource private transient UserTransaction transaction;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    try {
      transaction.begin();
      try (JMSContext jms = factory.createContext()) {
        var consumer = jms.createConsumer(jms.createQueue(request.getParameter("queue")));
        response.getWriter().print(consumer.receive(20_000) != null);
      } finally {
        transaction.rollback();
      }
    } catch (NotSupportedException | SystemException failure) {
      throw new ServletException(failure);
    }
  }
}
