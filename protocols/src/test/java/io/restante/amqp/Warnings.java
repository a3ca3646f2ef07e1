package io.restante.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Fails a test in which the endpoint logs a line. A connection only logs its unexpected errors. */
public final class Warnings extends Handler implements BeforeEachCallback, AfterEachCallback {
  private final Logger log = Logger.getLogger("io.restante.amqp");
  private final List<LogRecord> lines = new ArrayList<>();

  @Override
  public void beforeEach(ExtensionContext context) {
    log.addHandler(this);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    log.removeHandler(this);
    assertThat(lines).map(line -> line.getMessage() + " " + line.getThrown()).isEmpty();
  }

  @Override
  public void publish(LogRecord line) {
    lines.add(line);
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
