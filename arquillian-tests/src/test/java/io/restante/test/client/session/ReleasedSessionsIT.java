package io.restante.test.client.session;

import static io.restante.test.client.session.Device.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.TestServer;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jars and stores of the last release work with this client, in both directions. */
@Tag("slow")
@SuppressWarnings("try") // The resource is the running client, which the tests call by its field.
class ReleasedSessionsIT {
  @TempDir Path directory;
  @AutoClose private final Devices devices = new Devices();
  private final Device current = devices.create().start();
  private final Device old = devices.create();
  private Function<List<String>, String> released;

  @Test
  void peersLearnOfEachOthersLateDecisions() throws Exception {
    try (AutoCloseable running = start()) {
      UUID toCurrent = UUID.fromString(call("send", current.id(), "a"));
      UUID toOld = current.send(old, "b");
      current.awaitPending("a");
      awaitResult("pending", "b");
      for (int i = 0; i < 3; i++) {
        call("retry", current.id());
        current.chat.retry(old.id());
      }
      await().until(() -> current.mailbox.count() == 1);
      await().until(() -> old.mailbox.count() == 1);
      assertThat(call("unacknowledged")).isEqualTo("1");

      current.chat.commit(old.id(), toCurrent);
      call("commit", current.id(), toOld.toString());

      awaitResult("unacknowledged", "0");
      current.awaitAllAcknowledged();
      await().until(() -> current.mailbox.count() + old.mailbox.count() == 0);
    }
  }

  @Test
  void storeMovesUpAndDownAndNoEnvelopeIsDecryptedTwice() throws Exception {
    old.builder.store(directory.resolve("chat.db"), ChatProcess.keysIn(directory));
    old.mailbox.submit("rejected").expect(201);
    UUID first = current.send(old, "a");
    try (AutoCloseable running = start()) {
      awaitResult("pending", "a");
    }

    old.start();
    current.chat.retry(old.id());
    UUID second = current.send(old, "b");
    old.awaitPending("a", "b");
    await().until(() -> old.mailbox.count() == 3);
    old.chat.close();

    UUID third = current.send(old, "c");
    try (AutoCloseable running = start()) {
      awaitResult("pending", "a,b,c");
      call("commit", current.id(), first.toString());
    }

    old.start();
    UUID fourth = current.send(old, "d");
    old.awaitPending("b", "c", "d");
    List.of(second, third, fourth).forEach(id -> old.chat.commit(current.id(), id));
    current.awaitAllAcknowledged();
    await().until(() -> old.mailbox.pendingIds().equals(List.of("rejected")));
    assertThat(old.events).doesNotContain("rejected");
  }

  @SuppressWarnings("unchecked") // The class is a program of another class loader.
  private AutoCloseable start() throws Exception {
    List<URL> classPath = new ArrayList<>();
    for (String jar : List.of("api", "client", "sessions")) {
      classPath.add(
          ReleasedBuild.file(Baseline.PREVIOUS, "restante-" + jar + ".jar").toUri().toURL());
    }
    File tests = InsideServer.jarOf(ReleasedChat.class);
    classPath.add(tests.toURI().toURL());
    URLClassLoader jars = new URLClassLoader(classPath.toArray(URL[]::new), new OnlySqlite());
    Object chat =
        jars.loadClass(ReleasedChat.class.getName())
            .getConstructors()[0]
            .newInstance(
                TestServer.baseUri().toString(),
                old.principal.token(),
                old.mailbox.domain(),
                directory);
    released = (Function<List<String>, String>) chat;
    return () -> {
      try (jars) {
        ((AutoCloseable) chat).close();
      }
    };
  }

  private String call(String... words) {
    return released.apply(List.of(words));
  }

  private void awaitResult(String command, String result) {
    await().untilAsserted(() -> assertThat(call(command)).isEqualTo(result));
  }

  /** Shares the driver, because a process can load its native library only once. */
  private static final class OnlySqlite extends ClassLoader {
    OnlySqlite() {
      super(getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      return name.startsWith("org.sqlite.") ? Class.forName(name) : super.findClass(name);
    }
  }
}
