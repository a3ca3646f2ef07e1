package io.restante.spring;

import java.lang.reflect.Method;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Rolls back a transaction that has used {@code once} for a listener, and ends with a checked
 * exception. Spring would commit it, so the redelivery would skip the work. Other transactions, and
 * exceptions that a rule such as {@code noRollbackFor} names, keep their outcome.
 */
record OnceRollbackRule(ObjectProvider<TransactionAspectSupport> interceptors)
    implements SmartInitializingSingleton {
  @Override
  public void afterSingletonsInstantiated() {
    for (TransactionAspectSupport interceptor : interceptors) {
      TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
      // The aspect of AspectJ serves all contexts of a JVM.
      if (source != null && !(source instanceof Source)) {
        interceptor.setTransactionAttributeSource(new Source(source));
      }
    }
  }

  private record Source(TransactionAttributeSource declared) implements TransactionAttributeSource {
    @Override
    public boolean isCandidateClass(Class<?> type) {
      return declared.isCandidateClass(type);
    }

    @Override
    public TransactionAttribute getTransactionAttribute(Method method, Class<?> type) {
      TransactionAttribute attribute = declared.getTransactionAttribute(method, type);
      return attribute == null || ListenerCall.current().isEmpty()
          ? attribute
          : new Attribute(attribute);
    }
  }

  @SuppressWarnings("serial") // It lasts for one call.
  private static final class Attribute extends DelegatingTransactionAttribute {
    private final TransactionAttribute declared;

    Attribute(TransactionAttribute declared) {
      super(declared);
      this.declared = declared;
    }

    /** If the method has only joined the transaction, its caller can still catch the exception. */
    @Override
    public boolean rollbackOn(Throwable failure) {
      return declared.rollbackOn(failure)
          || (OnceGuard.isRegistered()
              && TransactionAspectSupport.currentTransactionStatus().isNewTransaction()
              && !hasRuleFor(failure));
    }

    private boolean hasRuleFor(Throwable failure) {
      return declared instanceof RuleBasedTransactionAttribute rules
          && rules.getRollbackRules().stream().anyMatch(rule -> rule.getDepth(failure) >= 0);
    }
  }
}
