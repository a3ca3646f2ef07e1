package io.restante.transaction.lastresource.twophase;

import io.restante.platform.server.ServerClass;
import io.restante.platform.server.ServerMember;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Supplier;
import javax.transaction.xa.XAResource;

/**
 * Gives the driver's {@code MarkedCommit} the interfaces by which Narayana recognizes a
 * commit-markable resource. Neither the driver nor the EAR sees these interfaces.
 */
final class CommitMarkable implements InvocationHandler {
  private static final Class<?>[] INTERFACES = interfaces();

  private final XAResource commit;

  private CommitMarkable(XAResource commit) {
    this.commit = commit;
  }

  /** Returns true if the server has started with {@code RestanteDS} as such a resource. */
  static boolean isConfigured() {
    try {
      return ((List<?>) ServerMember.COMMIT_MARKABLE_NAMES.readStatic())
          .contains(ApplicationDatabases.RESTANTE_DS);
    } catch (ReflectiveOperationException missing) {
      throw unsupported(missing);
    }
  }

  static XAResource of(XAResource commit) {
    return (XAResource)
        Proxy.newProxyInstance(
            INTERFACES[0].getClassLoader(), INTERFACES, new CommitMarkable(commit));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return switch (method.getName()) {
        case "getConnection" -> ((Supplier<?>) commit).get();
        case "getResource" -> commit;
        case "getJndiName", "toString" -> ApplicationDatabases.RESTANTE_DS;
        case "getProductName" -> "Restante";
        case "getProductVersion" -> "1";
        case "equals" -> proxy == arguments[0];
        default -> method.invoke(commit, arguments);
      };
    } catch (InvocationTargetException failure) {
      throw failure.getCause();
    }
  }

  private static Class<?>[] interfaces() {
    try {
      return new Class<?>[] {
        ServerClass.CONNECTABLE.load(),
        ServerClass.LAST_RESOURCE.load(),
        ServerClass.NAMED_RESOURCE.load()
      };
    } catch (ReflectiveOperationException missing) {
      throw unsupported(missing);
    }
  }

  private static IllegalStateException unsupported(Exception missing) {
    return new IllegalStateException(
        "This server has no commit-markable resources. Use a tested version of WildFly.", missing);
  }
}
