package io.restante.spring;

import io.restante.client.RestanteClient;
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
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;

/** Translates the attributes of one annotation into the options of a worker. */
record ListenerDefinition(
    RestanteListener annotation, ListenerMethod method, Environment environment, Traces traces) {
  /** Checks the listener, and returns the function that starts its worker. */
  Supplier<Worker> prepare(RestanteClient client) {
    String domain = environment.resolveRequiredPlaceholders(annotation.domain());
    Optional<String> queue = resolve(annotation.queue());
    Optional<String> topic = resolve(annotation.topic());
    Optional<String> group = resolve(annotation.group());
    Optional<String> mailbox = resolve(annotation.mailbox());
    if (Stream.of(queue, topic, mailbox).filter(Optional::isPresent).count() != 1
        || topic.isPresent() != group.isPresent()) {
      throw method.invalid("needs either a queue, or a topic and a group, or a mailbox.");
    }
    if (queue.isPresent()) {
      method.requireHandlerOf(ReceivedMessage.class);
      QueueAddress address = new QueueAddress(domain, queue.get());
      return configure(
          client.worker(address),
          message ->
              traces.process(address.resource(), message.headers(), () -> method.call(message)));
    }
    if (topic.isPresent()) {
      method.requireHandlerOf(ReceivedEvent.class);
      GroupAddress address = new GroupAddress(new TopicAddress(domain, topic.get()), group.get());
      return configure(
          client.worker(address),
          event -> traces.process(address.resource(), event.headers(), () -> method.call(event)));
    }
    method.requireHandlerOf(PendingEnvelope.class);
    MailboxWorkerBuilder worker = client.worker(new MailboxAddress(domain, mailbox.get()));
    resolve(annotation.concurrency()).map(Integer::valueOf).ifPresent(worker::concurrency);
    return worker.handler(method::call)::start;
  }

  private <T> Supplier<Worker> configure(WorkerBuilder<T> worker, CommandHandler<T> call) {
    resolve(annotation.concurrency()).map(Integer::valueOf).ifPresent(worker::concurrency);
    resolve(annotation.leaseDuration())
        .map(DurationStyle::detectAndParse)
        .ifPresent(worker::leaseDuration);
    resolve(annotation.handlerTimeout())
        .map(DurationStyle::detectAndParse)
        .ifPresent(worker::handlerTimeout);

    return method.returnsCommand()
        ? worker.commandHandler(call)::start
        : worker.handler(call::handle)::start;
  }

  private Optional<String> resolve(String attribute) {
    return Optional.of(environment.resolveRequiredPlaceholders(attribute))
        .filter(value -> !value.isEmpty());
  }
}
