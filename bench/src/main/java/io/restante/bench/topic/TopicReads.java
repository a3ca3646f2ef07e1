package io.restante.bench.topic;

import io.restante.bench.BenchForm;
import io.restante.bench.Load;
import java.util.concurrent.CompletableFuture;

/** Rounds in which all clients read the pages of one topic. The first round fills the topic. */
public final class TopicReads {
  private static final int STORED = 10_000;
  private static final int PUBLISHES_PER_SECOND = 100;

  private final RestTopics rest;
  private final BenchForm form;
  private String topic;

  public TopicReads(RestTopics rest, BenchForm form) {
    this.rest = rest;
    this.form = form;
  }

  public Load alone() {
    String filled = topic();
    return Load.closed(form.connections(), form.round(), i -> rest.reader(filled));
  }

  /** Each publish changes the counters of the topic, so reads wait for flushes. */
  public Load besideAPublisher() {
    String filled = topic();
    CompletableFuture<Load> publishes =
        CompletableFuture.supplyAsync(
            () -> Load.paced(1, form.round(), PUBLISHES_PER_SECOND, i -> rest.publisher(filled)),
            task -> new Thread(task, "publisher").start());
    Load reads = alone();
    publishes.join();
    return reads;
  }

  private String topic() {
    if (topic == null) {
      topic = rest.filled(STORED);
    }
    return topic;
  }
}
