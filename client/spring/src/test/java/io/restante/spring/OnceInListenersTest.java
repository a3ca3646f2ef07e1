package io.restante.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.restante.client.RestanteClient;
import io.restante.client.mapper.PayloadMapper;
import io.restante.client.worker.Batch;
import io.restante.client.worker.BatchHandler;
import io.restante.client.worker.ReceivedMessage;
import io.restante.queue.Delivery;
import io.restante.queue.Subqueue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ResolvableType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Listeners that use {@code once} in a real transaction, while their messages fail. The test takes
 * the place of the worker: it delivers each message until a call acknowledges it.
 */
class OnceInListenersTest {
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  @TempDir Path directory;

  private HikariDataSource pool;
  private JdbcTemplate database;

  /** What happens at the work for a message. */
  enum Fate {
    DONE,
    FAILS_BEFORE_ITS_WRITE,
    FAILS_AFTER_ITS_WRITE,
    THROWS,
    THROWS_CHECKED,
    LOSES_THE_LEASE
  }

  @Configuration(proxyBeanMethods = false)
  @EnableTransactionManagement
  static class WithTransactions {}

  /** A service that a listener calls. Each method throws a checked exception after its work. */
  static class Warehouse {
    @Autowired RestanteTemplate restante;
    @Autowired JdbcTemplate database;

    @Transactional
    public void ship(String order) throws IOException {
      if (restante.once("shipping", order)) {
        write(order);
      }
    }

    @Transactional(noRollbackFor = IOException.class)
    public void shipAndKeep(String order) throws IOException {
      ship(order);
    }

    @Transactional
    public void write(String order) throws IOException {
      database.update("INSERT INTO shipments VALUES (?)", order);
      if (Shipping.fates.apply(order) == Fate.THROWS_CHECKED) {
        throw new IOException();
      }
    }
  }

  static class Shipping {
    static Function<String, Fate> fates;
    static boolean leased;

    @Autowired RestanteTemplate restante;
    @Autowired JdbcTemplate database;
    @Autowired TransactionTemplate transactions;
    @Autowired Warehouse warehouse;

    public void inAnotherBean(String order) throws IOException {
      warehouse.ship(order);
    }

    public void withARuleToCommit(String order) throws IOException {
      warehouse.shipAndKeep(order);
    }

    public void withoutOnce(String order) throws IOException {
      warehouse.write(order);
    }

    @Transactional
    public void catchingInside(String order) {
      try {
        warehouse.ship(order);
      } catch (IOException expected) {
        database.update("INSERT INTO shipments VALUES ('caught')");
      }
    }

    @Transactional
    public void inOneTransaction(Batch<String> orders) throws IOException {
      for (int i = 0; i < orders.size() && leased; i++) {
        try {
          ship(orders.get(i));
        } catch (IllegalArgumentException failure) {
          orders.fail(orders.get(i), failure);
        }
      }
    }

    /** The failure is caught inside the transaction, and the refusal of its commit is ignored. */
    public void eachInItsOwn(Batch<String> orders) {
      for (String order : orders) {
        try {
          transactions.executeWithoutResult(
              transaction -> {
                try {
                  ship(order);
                } catch (IOException | RuntimeException failure) {
                  orders.fail(order, failure);
                }
              });
        } catch (IllegalStateException refused) {
          // The starter must still notice the rollback.
        }
      }
    }

    @Transactional
    public void single(String order) throws IOException {
      ship(order);
    }

    private void ship(String order) throws IOException {
      if (!restante.once("shipping", order)) {
        return;
      }
      Fate fate = fates.apply(order);
      if (fate != Fate.FAILS_BEFORE_ITS_WRITE && fate != Fate.LOSES_THE_LEASE) {
        database.update("INSERT INTO shipments VALUES (?)", order);
      }
      switch (fate) {
        case DONE -> {}
        case FAILS_BEFORE_ITS_WRITE, FAILS_AFTER_ITS_WRITE -> throw new IllegalArgumentException();
        case THROWS -> throw new UnsupportedOperationException();
        case THROWS_CHECKED -> throw new IOException();
        case LOSES_THE_LEASE -> leased = false;
      }
    }
  }

  @BeforeEach
  void start() {
    pool = new HikariDataSource();
    pool.setJdbcUrl(
        "jdbc:sqlite:"
            + directory.resolve("shop.db")
            + "?journal_mode=WAL&synchronous=OFF&busy_timeout=60000&transaction_mode=IMMEDIATE");
    database = new JdbcTemplate(pool);
    database.execute("CREATE TABLE shipments (id TEXT)");
    JdbcTransactionManager manager = new JdbcTransactionManager(pool);
    context.registerBean(DataSource.class, () -> pool);
    context.registerBean(JdbcTemplate.class, () -> database);
    context.registerBean(PlatformTransactionManager.class, () -> manager);
    context.registerBean(TransactionTemplate.class, () -> new TransactionTemplate(manager));
    context.registerBean(RestanteClient.class, Offline::client);
    context.register(
        WithTransactions.class,
        Shipping.class,
        Warehouse.class,
        JacksonAutoConfiguration.class,
        RestanteAutoConfiguration.class);
    context.refresh();
    Shipping.leased = true;
  }

  @AfterEach
  void stop() {
    context.close();
    pool.close();
  }

  @Test
  void theWorkOfAFailedMessageIsDoneAtItsSecondAttempt() throws Exception {
    Shipping.fates = order -> order.equals("2") ? Fate.FAILS_AFTER_ITS_WRITE : Fate.DONE;
    assertThat(deliver("inOneTransaction", List.of("1", "2", "3"))).containsExactly("1", "3");
    assertThat(shipments()).containsExactly("1", "3");

    Shipping.fates = order -> Fate.DONE;
    assertThat(deliver("inOneTransaction", List.of("2"))).containsExactly("2");
    assertThat(shipments()).containsExactly("1", "3", "2");
  }

  @Test
  void aCheckedExceptionRollsOnceBackAndStaysTheFailure() throws Exception {
    Shipping.fates = order -> Fate.THROWS_CHECKED;
    assertThatThrownBy(() -> listener("single", String.class).call(message("1")))
        .isInstanceOf(IOException.class);

    Shipping.fates = order -> Fate.DONE;
    listener("single", String.class).call(message("1"));
    assertThat(shipments()).containsExactly("1");
  }

  @Test
  void aCheckedExceptionOfAnotherBeanRollsOnceBack() throws Exception {
    Shipping.fates = order -> Fate.THROWS_CHECKED;
    assertThatThrownBy(() -> listener("inAnotherBean", String.class).call(message("1")))
        .isInstanceOf(IOException.class);
    assertThat(shipments()).isEmpty();

    Shipping.fates = order -> Fate.DONE;
    listener("inAnotherBean", String.class).call(message("1"));
    assertThat(shipments()).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"withARuleToCommit", "withoutOnce"})
  void otherCheckedExceptionsStillCommit(String method) {
    Shipping.fates = order -> Fate.THROWS_CHECKED;

    assertThatThrownBy(() -> listener(method, String.class).call(message("1")))
        .isInstanceOf(IOException.class);

    assertThat(shipments()).containsExactly("1");
  }

  @Test
  void aCheckedExceptionThatIsCaughtInsideTheTransactionRollsNothingBack() throws Exception {
    Shipping.fates = order -> Fate.THROWS_CHECKED;

    listener("catchingInside", String.class).call(message("1"));

    assertThat(shipments()).containsExactly("1", "caught");
  }

  /** Some orders are in the queue twice, and some acknowledgements are lost. */
  @ParameterizedTest
  @ValueSource(strings = {"inOneTransaction", "eachInItsOwn"})
  void theWorkOfEachAcknowledgedMessageIsDoneExactlyOnce(String method) throws Exception {
    for (int seed = 0; seed < Integer.getInteger("restante.test.seeds", 3); seed++) {
      Random random = new Random(seed);
      Shipping.fates =
          order ->
              random.nextInt(6) == 0
                  ? Fate.values()[random.nextInt(Fate.values().length)]
                  : Fate.DONE;
      List<String> waiting = new ArrayList<>();
      random.ints(60, 100 * seed, 100 * seed + 50).forEach(id -> waiting.add(Integer.toString(id)));

      while (!waiting.isEmpty()) {
        Collections.shuffle(waiting, random);
        List<String> batch =
            List.copyOf(waiting.subList(0, Math.min(waiting.size(), 1 + random.nextInt(10))));
        List<String> acknowledged = deliver(method, batch);

        assertThat(shipments())
            .as("seed %d", seed)
            .containsAll(acknowledged)
            .doesNotHaveDuplicates();
        if (random.nextInt(10) > 0) {
          acknowledged.forEach(waiting::remove);
        }
      }
    }
  }

  /** Returns the orders that a worker would acknowledge. */
  private List<String> deliver(String method, List<String> orders) throws NoSuchMethodException {
    Shipping.leased = true;
    Batch<Incoming> batch = Batch.of(orders.stream().map(OnceInListenersTest::message).toList());
    BatchHandler<Incoming> handler =
        listener(method, Batch.class).asBatchHandlerOf(ReceivedMessage.class);
    Throwable ofAll = catchThrowable(() -> handler.handle(batch));
    return ofAll != null || !Shipping.leased
        ? List.of()
        : IntStream.range(0, orders.size())
            .filter(i -> batch.failureAt(i).isEmpty())
            .mapToObj(orders::get)
            .toList();
  }

  private ListenerMethod listener(String name, Class<?> parameter) throws NoSuchMethodException {
    return new ListenerMethod(
        context.getBean(Shipping.class),
        ResolvableType.forClass(Shipping.class),
        Shipping.class.getMethod(name, parameter),
        context.getBean(PayloadMapper.class),
        context.getBeanFactory());
  }

  private static Incoming message(String order) {
    return Incoming.of(
        new ReceivedMessage(
            new Delivery(
                "m",
                order,
                Map.of(),
                null,
                "t",
                1,
                1,
                Instant.EPOCH,
                1,
                null,
                null,
                null,
                Subqueue.PLAIN,
                null),
            () -> Shipping.leased));
  }

  private List<String> shipments() {
    return database.queryForList("SELECT id FROM shipments", String.class);
  }
}
