package io.restante.adapter;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/**
 * Gives the adapter its engine with the web application, and withdraws it before the session beans
 * stop.
 */
@WebListener
public class AdapterListener implements ServletContextListener {

  @Inject private AdapterNode node;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    node.start();
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    node.stop();
  }
}
