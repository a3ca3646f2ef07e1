package io.restante.test.contract;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Passes a new domain to a test, as a parameter of its constructor or method. Each further
 * parameter is a new mailbox, queue, topic, group, collection or sender in this domain, with
 * default settings. A group has a topic of its own. A test class that is a record needs no other
 * set-up: {@code record DrainIT(RestMailbox mailbox, TestPrincipal sender)}.
 */
public final class OwnResources implements ParameterResolver {

  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(OwnResources.class);

  private static final Set<Class<?>> TYPES =
      Set.of(
          TestDomain.class,
          RestMailbox.class,
          RestQueue.class,
          RestTopic.class,
          RestGroup.class,
          RestCollection.class,
          TestPrincipal.class);

  /** Without this override, all tests of a class would share the parameters of its constructor. */
  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return TYPES.contains(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    TestDomain domain =
        context
            .getStore(NAMESPACE)
            .computeIfAbsent(TestDomain.class, type -> TestDomain.newDomain(), TestDomain.class);
    Class<?> type = parameter.getParameter().getType();
    if (type == RestMailbox.class) {
      return domain.mailbox();
    }
    if (type == RestQueue.class) {
      return RestQueue.in(domain, Map.of());
    }
    if (type == RestTopic.class) {
      return RestTopic.in(domain, Map.of());
    }
    if (type == RestGroup.class) {
      return RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    }
    if (type == RestCollection.class) {
      return RestCollection.in(domain, Map.of());
    }
    return type == TestPrincipal.class ? domain.sender() : domain;
  }
}
