package io.restante.test.portability.shop;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files to which the MDBs of all servers of a host append their messages. */
final class Receipts {
  private Receipts() {}

  static void append(String file, Message message) {
    try {
      Files.writeString(
          Path.of(System.getProperty("jboss.home.dir"), file),
          providerOf(message) + " " + message.getBody(String.class) + "\n",
          CREATE,
          APPEND);
    } catch (IOException | JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  static String providerOf(Object jmsObject) {
    return jmsObject.getClass().getName().contains(".artemis.") ? "Artemis" : "Restante";
  }
}
