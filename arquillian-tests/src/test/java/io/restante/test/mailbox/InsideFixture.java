package io.restante.test.mailbox;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;

/**
 * The mailboxes and principals that {@link InsideMailboxArchive} created for a test that runs
 * inside the server. Such a test cannot call the REST API.
 */
public final class InsideFixture {

  static final String RESOURCE = "mailbox-fixture.properties";

  private final Properties properties;

  private InsideFixture(Properties properties) {
    this.properties = properties;
  }

  /** Reads the fixture from the archive of the test. Outside the server, the fixture is empty. */
  public static InsideFixture load() {
    Properties properties = new Properties();
    ClassLoader loader = InsideFixture.class.getClassLoader();
    try (InputStream stream = loader.getResourceAsStream(RESOURCE)) {
      if (stream != null) {
        properties.load(stream);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new InsideFixture(properties);
  }

  public String domain() {
    return properties.getProperty("domain");
  }

  /** Returns the name of a mailbox with room for 10,000 envelopes. */
  public String mailbox(int index) {
    return list("mailboxes").get(index);
  }

  /** Returns the id of a principal that may submit to every mailbox of the domain. */
  public String sender(int index) {
    return list("senders").get(index);
  }

  /** Returns the id of a principal that may receive from every mailbox of the domain. */
  public String receiver() {
    return properties.getProperty("receiver");
  }

  /** Returns the id of a principal that may inspect every mailbox of the domain. */
  public String inspector() {
    return properties.getProperty("inspector");
  }

  private List<String> list(String name) {
    return List.of(properties.getProperty(name).split(","));
  }
}
