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
      case "/artemis" -> lines.add(send(artemis(), name, request.getParameter("text")));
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

  /** Only a server whose default is Restante has this name. */
  @SuppressWarnings("BanJNDI") // The name is a constant.
  private static ConnectionFactory artemis() {
    try {
      return InitialContext.doLookup("java:/artemis/JmsXA");
    } catch (NamingException e) {
      throw new IllegalStateException(e);
    }
  }
}
