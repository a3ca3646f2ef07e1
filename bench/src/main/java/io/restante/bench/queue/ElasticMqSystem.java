package io.restante.bench.queue;

import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.PeerProcess;
import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import io.restante.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;

/**
 * The SQS-compatible server in the comparison: ElasticMQ in its own process, used over HTTP. It
 * stores its messages in an H2 database on disk.
 *
 * <p>By default, H2 confirms a commit before it writes anything. With write-through, it passes each
 * commit to the operating system first. In neither case does it flush commits to disk.
 */
public final class ElasticMqSystem implements QueueSystem, AutoCloseable {
  private static final String FORM = "application/x-www-form-urlencoded";

  private final PeerProcess process;
  private final URI server;
  private final byte[] message;

  /** Starts ElasticMQ with the default settings. */
  public static ElasticMqSystem in(Path directory) {
    return new ElasticMqSystem(directory, "");
  }

  /**
   * Starts ElasticMQ with write-through. It keeps all confirmed messages if its process is killed.
   */
  static ElasticMqSystem writingThrough(Path directory) {
    return new ElasticMqSystem(directory, ";WRITE_DELAY=0");
  }

  private ElasticMqSystem(Path directory, String storageOptions) {
    try {
      int port = Ports.free();
      Files.createDirectories(directory);
      Path configuration = directory.resolve("elasticmq.conf");
      Files.writeString(
          configuration,
          """
          include classpath("application.conf")
          node-address { protocol = http, host = localhost, port = %d, context-path = "" }
          rest-sqs { enabled = true, bind-port = %d, bind-hostname = "127.0.0.1" }
          rest-stats { enabled = false }
          messages-storage { enabled = true, uri = "jdbc:h2:file:%s%s" }
          queues {
            bench { defaultVisibilityTimeout = 60 seconds }
            stock { defaultVisibilityTimeout = 60 seconds }
            life { defaultVisibilityTimeout = 60 seconds }
          }
          """
              .formatted(
                  port, port, directory.resolve("messages").toAbsolutePath(), storageOptions));
      server = URI.create("http://127.0.0.1:" + port);
      process =
          PeerProcess.start(
              "ElasticMQ",
              directory.resolve("elasticmq.log"),
              PeerProcess.java(
                  "-Xmx1g",
                  "-Dconfig.file=" + configuration.toAbsolutePath(),
                  "org.elasticmq.server.Main"));
      process.awaitPort(port);
      byte[] body = new byte[RestSystem.BODY_BYTES];
      new Random(1).nextBytes(body);
      String text = Base64.getEncoder().encodeToString(body);
      message =
          ("Action=SendMessage&MessageBody=" + URLEncoder.encode(text, StandardCharsets.UTF_8))
              .getBytes(StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a client that sends one message with each request. */
  public Client sender() {
    HttpConnection connection = new HttpConnection(server, null);
    return new Client() {
      @Override
      public int work() {
        connection.expect(200, "POST", "/queue/bench", FORM, message);
        return 1;
      }

      @Override
      public void close() {
        connection.close();
      }
    };
  }

  /** Returns the processor time that the process has used. */
  Duration cpu() {
    return process.cpu();
  }

  @Override
  public QueueSession open(String queue) {
    return new Session("/queue/" + queue);
  }

  @Override
  public void close() {
    process.close();
  }

  private final class Session implements QueueSession {
    private static final String BEGIN = "<ReceiptHandle>";
    private static final byte[] SEND = Texts.ascii("Action=SendMessage&MessageBody=" + TEXT);
    private static final byte[] RECEIVE =
        Texts.ascii("Action=ReceiveMessage&MaxNumberOfMessages=1");

    private final HttpConnection connection = new HttpConnection(server, null);
    private final String path;

    Session(String path) {
      this.path = path;
    }

    @Override
    public void enqueue() {
      connection.expect(200, "POST", path, FORM, SEND);
    }

    @Override
    public int receiveAndAck(int limit) {
      if (limit != 1) {
        throw new IllegalArgumentException("This system receives one message at a time.");
      }
      connection.expect(200, "POST", path, FORM, RECEIVE);
      String answer = new String(connection.body(), StandardCharsets.UTF_8);
      int begin = answer.indexOf(BEGIN);
      if (begin < 0) {
        return 0;
      }
      if (!answer.contains(TEXT)) {
        throw new IllegalStateException("A body was changed.");
      }
      String receipt = answer.substring(begin + BEGIN.length(), answer.indexOf('<', begin + 1));
      connection.expect(
          200,
          "POST",
          path,
          FORM,
          Texts.ascii(
              "Action=DeleteMessage&ReceiptHandle="
                  + URLEncoder.encode(receipt, StandardCharsets.UTF_8)));
      return 1;
    }

    @Override
    public void close() {
      connection.close();
    }
  }
}
