package io.restante.test.jms.recorded;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.resource.ConnectionFactoryDefinition;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** Lists the names of the cases at {@code /}, and runs one case at {@code /NAME}. */
@WebServlet("/*")
@ConnectionFactoryDefinition(
    name = "java:app/jms/defined",
    interfaceName = "jakarta.jms.ConnectionFactory",
    resourceAdapter = "restante")
public class CaseServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private transient ConnectionFactory factory;

  @Resource(lookup = "java:app/jms/defined")
  private transient ConnectionFactory defined;

  @Resource(lookup = "java:jboss/datasources/RestanteDS")
  private transient DataSource database;

  @Resource private transient UserTransaction transaction;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    JmsCases jms = new JmsCases(factory, defined, transaction);
    Map<String, Callable<Object>> cases = new TreeMap<>(jms.all());
    cases.putAll(new SqlCases(database, transaction, jms).all());
    String name = request.getPathInfo().substring(1);
    response
        .getWriter()
        .print(name.isEmpty() ? String.join("\n", cases.keySet()) : answer(cases.get(name)));
  }

  private Object answer(Callable<Object> oneCase) {
    try {
      try {
        return oneCase.call();
      } finally {
        if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
          transaction.rollback();
        }
      }
    } catch (Exception failure) {
      log("A case has ended with " + failure);
      return failure.getClass().getSimpleName();
    }
  }
}
