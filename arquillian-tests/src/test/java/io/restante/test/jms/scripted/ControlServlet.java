package io.restante.test.jms.scripted;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Shows the calls of the bean and its gates, opens a gate, and sends a message. */
@WebServlet("/*")
public class ControlServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Resource(lookup = "java:/JmsXA")
  private transient ConnectionFactory factory;

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String name = request.getParameter("name");
    List<String> lines = new ArrayList<>();
    switch (request.getPathInfo()) {
      case "/calls" -> lines.addAll(ScriptedBean.CALLS);
      case "/waiting" -> lines.addAll(Gates.waiting());
      case "/open" -> Gates.open(name);
      case "/send" -> lines.add(send(factory, name, request.getParameter("text")));
      case "/artemis" ->
          lines.add(send(find("java:/artemis/JmsXA"), name, request.getParameter("text")));
      case "/local" -> lines.add(passOn(name));
      default -> response.setStatus(404);
    }
    response.setContentType("text/plain;charset=UTF-8");
    response.getWriter().print(String.join("\n", lines));
  }

  private static String send(ConnectionFactory provider, String queue, String text) {
    try (JMSContext jms = provider.createContext()) {
      jms.createProducer().send(jms.createQueue(queue), text);
      return "SENT";
    } catch (JMSRuntimeException failure) {
      return failure.getErrorCode();
    }
  }

  /** Passes a message to the replies in a local transaction. Waits at a gate before the commit. */
  private static String passOn(String queue) {
    try (JMSContext jms =
        find("java:/restante/LocalConnectionFactory")
            .createContext(JMSContext.SESSION_TRANSACTED)) {
      String text = jms.createConsumer(jms.createQueue(queue)).receiveBody(String.class, 20_000);
      jms.createProducer().send(jms.createQueue(queue + "-replies"), text);
      Gates.pass(text);
      jms.commit();
      return text;
    }
  }

  /** Not each server has these names. */
  @SuppressWarnings("BanJNDI") // The names are constants.
  private static ConnectionFactory find(String name) {
    try {
      return InitialContext.doLookup(name);
    } catch (NamingException e) {
      throw new IllegalStateException(e);
    }
  }
}
