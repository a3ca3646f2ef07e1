package io.restante.spring;

import io.restante.client.RestanteClient;
import io.restante.client.worker.Batch;
import io.restante.client.worker.BatchHandler;
import io.restante.client.worker.CommandHandler;
import io.restante.client.worker.MailboxWorkerBuilder;
import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerBuilder;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.queue.QueueAddress;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;

/** Translates the attributes of one annotation into the options of a worker. */
record ListenerDefinition(
    RestanteListener annotation, Handlers handlers, Environment environment, Traces traces) {

  /** Checks the listener, and returns the function that starts a worker for it. */
  Supplier<Worker> prepare(RestanteClient client) {
    Optional<String> queue = resolve(annotation.queue());
    Optional<String> topic = resolve(annotation.topic());
    Optional<String> group = resolve(annotation.group());
    Optional<String> mailbox = resolve(annotation.mailbox());
    if (Stream.of(queue, topic, mailbox).filter(Optional::isPresent).count() != 1
        || topic.isPresent() != group.isPresent()) {
      throw handlers.invalid("needs either a queue, or a topic and a group, or a mailbox.");
    }
    if (queue.isPresent()) {
      QueueAddress address = new QueueAddress(domain(), queue.get());
      return configure(
          client.worker(address), address.resource(), ReceivedMessage.class, Incoming::of);
    }
    if (topic.isPresent()) {
      GroupAddress address = new GroupAddress(new TopicAddress(domain(), topic.get()), group.get());
      return configure(
          client.worker(address), address.resource(), ReceivedEvent.class, Incoming::of);
    }
    if (resolve(annotation.batchSize()).isPresent()) {
      throw handlers.invalid("has a batchSize, which needs a queue or a group.");
    }
    ListenerMethod method = handlers.only();
    method.requireHandlerOf(PendingEnvelope.class);
    MailboxWorkerBuilder worker = client.worker(new MailboxAddress(domain(), mailbox.get()));
    resolve(annotation.concurrency()).map(Integer::valueOf).ifPresent(worker::concurrency);
    return worker.handler(method::call)::start;
  }

  /** Returns the resources that the listener needs. */
  List<RestanteResource> resources() {
    Optional<String> topic = resolve(annotation.topic());
    return Stream.of(
            resolve(annotation.queue()).map(RestanteResource::queue),
            topic.map(RestanteResource::topic),
            topic.flatMap(
                name ->
                    resolve(annotation.group()).map(group -> RestanteResource.group(name, group))),
            resolve(annotation.mailbox()).map(RestanteResource::mailbox))
        .flatMap(Optional::stream)
        .map(resource -> resource.inDomain(domain()))
        .toList();
  }

  Optional<String> id() {
    return resolve(annotation.id());
  }

  boolean startsByItself() {
    return resolve(annotation.autoStartup())
        .map(text -> ApplicationConversionService.getSharedInstance().convert(text, Boolean.class))
        .orElse(true);
  }

  private <T> Supplier<Worker> configure(
      WorkerBuilder<T> worker, String resource, Class<T> type, Function<T, Incoming> incoming) {
    resolve(annotation.concurrency()).map(Integer::valueOf).ifPresent(worker::concurrency);
    resolve(annotation.leaseDuration())
        .map(DurationStyle::detectAndParse)
        .ifPresent(worker::leaseDuration);
    resolve(annotation.handlerTimeout())
        .map(DurationStyle::detectAndParse)
        .ifPresent(worker::handlerTimeout);
    // A client that the application has defined does not know the property.
    if (RestanteAutoConfiguration.omitsNackDetail(environment)) {
      worker.nackDetail(failure -> null);
    }
    Optional<Integer> batchSize = resolve(annotation.batchSize()).map(Integer::valueOf);
    if (batchSize.isPresent()) {
      BatchHandler<Incoming> method = handlers.only().asBatchHandlerOf(type);
      return worker.batchHandler(
              batchSize.get(), batch -> call(method, resource, batch.map(incoming)))
          ::start;
    }
    handlers.all().forEach(method -> method.requireHandlerOf(type));
    CommandHandler<T> call =
        received -> {
          Incoming message = incoming.apply(received);
          return traces.process(resource, message.headers(), () -> handlers.call(message));
        };
    return handlers.returnCommands()
        ? worker.commandHandler(call)::start
        : worker.handler(call::handle)::start;
  }

  /** The messages of a batch can be of different traces, so it begins a new one. */
  private void call(BatchHandler<Incoming> method, String resource, Batch<Incoming> batch)
      throws Exception {
    traces.process(
        resource,
        Map.of(),
        () -> {
          method.handle(batch);
          return null;
        });
  }

  private String domain() {
    return environment.resolveRequiredPlaceholders(annotation.domain());
  }

  private Optional<String> resolve(String attribute) {
    return Optional.of(environment.resolveRequiredPlaceholders(attribute))
        .filter(value -> !value.isEmpty());
  }
}
