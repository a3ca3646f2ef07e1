package io.restante.client.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.lifecycle.Started;
import io.restante.client.mapper.PayloadMapper;
import io.restante.client.monitor.Listeners;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;

class WorkerContextTest {
  @Test
  void theLogOfAFailedHandlerHasNoMessageOfItsException() {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    StreamHandler output = new StreamHandler(log, new SimpleFormatter());
    Logger logger = Logger.getLogger(Worker.class.getName());
    logger.addHandler(output);

    new WorkerContext(
            null, new Listeners(), new Started(), "main/queues/orders", PayloadMapper.none())
        .handlerFailed(
            "order-17", 3, new IOException("secret", new IllegalStateException("secret")));

    logger.removeHandler(output);
    output.close();
    assertThat(log.toString(UTF_8))
        .contains("main/queues/orders", "order-17", "attempt 3", "IOException", "WorkerContextTest")
        .doesNotContain("secret");
  }
}
