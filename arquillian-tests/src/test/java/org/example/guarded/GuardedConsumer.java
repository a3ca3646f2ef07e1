package org.example.guarded;

import io.restante.inbox.guard.InboxGuard;
import io.restante.inbox.guard.InboxGuarded;
import jakarta.interceptor.Interceptors;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

@Interceptors(InboxGuard.class)
@InboxGuarded(scope = "guarded", id = "orderId", maxAttempts = 3)
public class GuardedConsumer implements MessageListener {
  @Override
  public void onMessage(Message message) {
    OrderHandler.handle(message);
  }
}
