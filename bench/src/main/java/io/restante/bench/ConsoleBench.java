package io.restante.bench;

import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Measures the refreshes of the Restante console, and what open tabs cost the load beside them. */
final class ConsoleBench {
  private static final String QUEUE = "queue-";
  private static final String API = "/restante/v1";
  private static final String DOMAIN = API + "/domains/main";
  private static final int QUEUES = 10_000;
  private static final int TABS = 20;
  private static final int REFRESH_SECONDS = 5;

  /** The requests that the header of each page sends for an administrator. */
  private static final List<String> OF_HEADER =
      List.of(API + "/admin/nodes", API + "/admin/dispatch");

  /** The requests of some pages. A page asks for samples less often than this benchmark does. */
  private static final List<Refresh> PAGES =
      List.of(
          new Refresh("overview", "/overview", "/samples"),
          new Refresh("queues", "/queues?limit=50"),
          new Refresh("queuesSorted", "/queues?sort=oldestSeconds&limit=50"),
          new Refresh(
              "queue",
              "/queues/queue-7",
              "/queues/queue-7/samples",
              "/forwards?prefix=queue-7&limit=1",
              "/queues/queue-7/messages?state=READY&explain=true&limit=20"),
          new Refresh("deadLetters", "/dead-letters?limit=50"));

  private final BenchForm form;
  private final Servers servers;
  private final Figures figures;
  private final RestQueues queues;

  private record Refresh(String name, List<String> paths) {
    Refresh(String name, String... inDomain) {
      this(
          name,
          Stream.concat(OF_HEADER.stream(), Stream.of(inDomain).map(DOMAIN::concat)).toList());
    }
  }

  ConsoleBench(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.figures = figures;
    this.queues = servers.queues();
  }

  void run() {
    queues.make(QUEUE, QUEUES);
    new StoredMessages(servers.jdbc()).add(form.stored()[0] / QUEUES);
    new WarmUp(figures).load("life.besideTabs", form.warmUp(), () -> besideTabs(form.round()));
    form.alternate(
        () -> figures.add("life.alone", lives(form.round()).perSecond()),
        () -> figures.add("life.besideTabs", besideTabs(form.round()).perSecond()));
    figures.ratio("life.tabsVsAlone", "life.besideTabs", "life.alone");
    for (int round = 0; round < form.rounds(); round++) {
      for (Refresh page : PAGES) {
        figures.add(
            "refresh." + page.name() + ".millis",
            Load.times(1, 5, i -> tab(page)).micros().getValueAtPercentile(50) / 1e3);
      }
    }
  }

  /** The tabs refresh every five seconds, although a real one waits longer after a slow refresh. */
  private Load besideTabs(Duration time) {
    CompletableFuture<Load> tabs =
        CompletableFuture.supplyAsync(
            () ->
                Load.paced(
                    TABS, time, TABS / REFRESH_SECONDS, i -> tab(PAGES.get(i % PAGES.size()))));
    Load load = lives(time);
    tabs.join();
    return load;
  }

  private Load lives(Duration time) {
    return Load.closed(
        form.connections(), time, i -> QueueClient.life(queues.openAny(QUEUE, QUEUES, i)));
  }

  private Client tab(Refresh page) {
    HttpConnection connection = queues.connect();
    return Client.of(
        () -> {
          page.paths().forEach(path -> connection.expect(200, "GET", path, null, new byte[0]));
          return 1;
        },
        connection::close);
  }
}
