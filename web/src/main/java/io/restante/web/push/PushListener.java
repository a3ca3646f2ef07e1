package io.restante.web.push;

import io.restante.delivery.push.DeliveryJson;
import io.restante.delivery.push.PushSupervisor;
import io.restante.queue.Delivery;
import io.restante.topic.EventDelivery;
import io.restante.web.json.Json;
import io.restante.web.queue.DeliveryView;
import io.restante.web.topic.group.EventDeliveryView;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Starts the pushes with the web application, and stops them before the session beans stop. */
@WebListener
public class PushListener implements ServletContextListener, DeliveryJson {
  @Inject private PushSupervisor supervisor;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    supervisor.start(this);
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    supervisor.stop();
  }

  @Override
  public byte[] write(Delivery delivery) {
    return Json.write(DeliveryView.of(delivery));
  }

  @Override
  public byte[] write(EventDelivery delivery) {
    return Json.write(EventDeliveryView.of(delivery));
  }
}
