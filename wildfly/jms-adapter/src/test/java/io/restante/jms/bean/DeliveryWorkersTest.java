package io.restante.jms.bean;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.resource.spi.work.WorkManager;
import jakarta.resource.spi.work.WorkRejectedException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryWorkersTest {
  private final List<Runnable> threads = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private boolean rejects;

  private final DeliveryWorkers workers =
      new DeliveryWorkers(
          (WorkManager)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {WorkManager.class},
                  (proxy, method, arguments) -> {
                    if (rejects) {
                      throw new WorkRejectedException();
                    }
                    threads.add((Runnable) arguments[0]);
                    return null;
                  }));

  @Test
  void tasksBeyondTheLimitWaitAndKeepTheirOrder() {
    List.of("a1", "b1", "a2").forEach(name -> workers.submit(task(name), 2));
    assertThat(threads).hasSize(2);

    threads.forEach(Runnable::run);

    assertThat(events).containsExactly("run a1", "run b1", "run a2");
    workers.submit(task("a3"), 1);
    assertThat(threads).hasSize(3);
  }

  @Test
  void stopOfABeanGivesUpOnlyItsTasks() {
    List.of("a1", "b1", "a2").forEach(name -> workers.submit(task(name), 1));

    workers.cancel('a');
    threads.forEach(Runnable::run);

    assertThat(events).containsExactly("give up a1", "give up a2", "run b1");
  }

  @Test
  void taskWithoutAThreadIsGivenUpUnlessAnotherThreadCanTakeIt() {
    workers.submit(task("a1"), 2);
    rejects = true;
    workers.submit(task("a2"), 2);
    threads.forEach(Runnable::run);

    workers.submit(task("a3"), 2);

    assertThat(events).containsExactly("run a1", "run a2", "give up a3");
  }

  /** The first letter names the bean. */
  private DeliveryWorkers.Task task(String name) {
    return new DeliveryWorkers.Task() {
      @Override
      public void run() {
        events.add("run " + name);
      }

      @Override
      public void giveUp() {
        events.add("give up " + name);
      }

      @Override
      public Object owner() {
        return name.charAt(0);
      }
    };
  }
}
