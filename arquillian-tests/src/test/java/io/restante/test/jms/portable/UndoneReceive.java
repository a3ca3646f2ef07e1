package io.restante.test.jms.portable;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.resource.ConnectionFactoryDefinition;
import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Receives with one of its factories, and rolls back. Answers if it got a message. */
@ConnectionFactoryDefinition(
    name = "java:app/jms/defaults",
    interfaceName = "jakarta.jms.ConnectionFactory",
    resourceAdapter = "restante")
@ConnectionFactoryDefinition(
    name = "java:app/jms/withoutSupport",
    interfaceName = "jakarta.jms.ConnectionFactory",
    resourceAdapter = "restante",
    transactionSupport = TransactionSupportLevel.NoTransaction)
@JMSConnectionFactoryDefinition(
    name = "java:app/jms/notTransactional",
    resourceAdapter = "restante",
    transactional = false)
@JMSConnectionFactoryDefinition(
    name = "java:module/jms/notTransactional",
    resourceAdapter = "restante",
    transactional = false)
@JMSConnectionFactoryDefinition(
    name = "java:global/jms/notTransactional",
    resourceAdapter = "restante",
    transactional = false)
@WebServlet("/*")
public class UndoneReceive extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Resource private transient UserTransaction transaction;

  @Override
  @SuppressWarnings("BanJNDI") // Only the test calls this servlet.
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    try {
      ConnectionFactory factory = InitialContext.doLookup(request.getParameter("factory"));
      transaction.begin();
      try (JMSContext jms = factory.createContext()) {
        var consumer = jms.createConsumer(jms.createQueue(request.getParameter("queue")));
        response.getWriter().print(consumer.receive(20_000) != null);
      } finally {
        transaction.rollback();
      }
    } catch (NamingException | NotSupportedException | SystemException failure) {
      throw new ServletException(failure);
    }
  }
}
