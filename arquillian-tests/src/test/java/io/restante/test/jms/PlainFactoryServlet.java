package io.restante.test.jms;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Uses factories that stay with Artemis after the switch. Answers with the result of a call. */
@WebServlet("/*")
@JMSConnectionFactoryDefinition(name = "java:app/plain")
public class PlainFactoryServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Resource(lookup = "java:app/plain")
  private transient ConnectionFactory plain;

  /** Like a remote factory, it has no pool. */
  @Resource(lookup = "java:/jms/restante/ConnectionFactory")
  private transient ConnectionFactory unpooled;

  @Resource(lookup = "java:jboss/datasources/RestanteDS")
  private transient DataSource database;

  @Resource private transient UserTransaction transaction;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    try {
      response.getWriter().print(run(request));
    } catch (JMSRuntimeException | RollbackException refusal) {
      response.getWriter().print(refusal);
    } catch (NotSupportedException
        | SQLException
        | SystemException
        | HeuristicMixedException
        | HeuristicRollbackException failure) {
      throw new IOException(failure);
    }
  }

  private String run(HttpServletRequest request)
      throws NotSupportedException,
          SQLException,
          SystemException,
          RollbackException,
          HeuristicMixedException,
          HeuristicRollbackException {
    switch (request.getPathInfo()) {
      case "/send" -> send(request);
      case "/jta" -> {
        transaction.begin();
        send(request);
        transaction.commit();
      }
      case "/two-phases" -> {
        transaction.begin();
        send(request);
        try (Connection connection = database.getConnection();
            Statement statement = connection.createStatement()) {
          statement.execute("DO 1");
        }
        transaction.commit();
      }
      case "/local" -> {
        try (JMSContext jms = unpooled.createContext(JMSContext.SESSION_TRANSACTED)) {
          jms.createProducer().send(destination(jms, request), "text");
          jms.commit();
        }
      }
      default -> {
        try (JMSContext jms = plain.createContext()) {
          return jms.createConsumer(destination(jms, request)).receiveBody(String.class, 200);
        }
      }
    }
    return "SENT";
  }

  private void send(HttpServletRequest request) {
    try (JMSContext jms = plain.createContext()) {
      jms.createProducer().send(destination(jms, request), "text");
    }
  }

  private static Destination destination(JMSContext jms, HttpServletRequest request) {
    String topic = request.getParameter("topic");
    return topic == null ? jms.createQueue(request.getParameter("queue")) : jms.createTopic(topic);
  }
}
