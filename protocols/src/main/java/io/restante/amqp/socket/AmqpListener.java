package io.restante.amqp.socket;

import io.restante.access.ratelimit.ClientAddresses;
import io.restante.amqp.AmqpConfig;
import io.restante.amqp.connection.AmqpNode;
import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.SettingsReader;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/**
 * Opens the endpoint with the web application, and closes it before the session beans stop. A wrong
 * setting stops the deployment.
 */
@WebListener
public class AmqpListener implements ServletContextListener {
  private static final String KEY_STORE = "restante.tls.keystore";
  private static final String ADDRESS = "restante.amqp.address";
  private static final String PORT = "restante.amqp.port";
  private static final String TLS_PORT = "restante.amqp.tls.port";

  @Inject private AmqpNode node;
  @Inject private ClientAddresses addresses;
  @Inject private SettingsReader settings;

  private AmqpPorts ports;
  private boolean started;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    AmqpConfig config = node.config();
    started = true;
    try {
      if (config.port() > 0) {
        listen(PORT, config.port(), plainAddress(), null);
      }
      if (config.tlsPort() > 0) {
        listen(TLS_PORT, config.tlsPort(), serverAddress(), certificate());
      }
    } catch (RuntimeException failure) {
      stop();
      throw failure;
    }
    if (config.webSocket()) {
      event
          .getServletContext()
          .setAttribute(AmqpWebSocket.ENDPOINT, new AmqpWebSocket.Endpoint(node, addresses));
    }
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    stop();
  }

  private void stop() {
    if (started) {
      started = false;
      node.stop();
    }
    if (ports != null) {
      ports.close();
      ports = null;
    }
  }

  private void listen(
      String setting, int port, String usualAddress, ReloadingCertificate certificate) {
    String address = settings.text(ADDRESS).orElse(usualAddress);
    try {
      ports = ports == null ? new AmqpPorts(node, addresses) : ports;
      ports.listen(new InetSocketAddress(InetAddress.getByName(address), port), certificate);
    } catch (IOException failure) {
      throw new ConfigurationException(
          setting, Integer.toString(port), "a free port of the address " + address, failure);
    }
  }

  private ReloadingCertificate certificate() {
    String file = settings.text(KEY_STORE).orElse("");
    try {
      return new ReloadingCertificate(
          Path.of(file), settings.text("restante.tls.password").orElse(""));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException failure) {
      throw new ConfigurationException(
          KEY_STORE,
          file,
          "a PKCS 12 file with a key that RESTANTE_TLS_PASSWORD opens, because "
              + TLS_PORT
              + " is set",
          failure);
    }
  }

  /** Plain AMQP is as open to readers of the network as plain HTTP, so it has the same address. */
  private String plainAddress() {
    return System.getProperty(
        "jboss.bind.address.http",
        settings.text(KEY_STORE).isPresent() ? "127.0.0.1" : serverAddress());
  }

  private static String serverAddress() {
    return System.getProperty("jboss.bind.address", "127.0.0.1");
  }
}
