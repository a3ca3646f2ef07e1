package io.restante.bench.wide;

import static io.restante.bench.wide.CtlCases.ctl;
import static io.restante.bench.wide.CtlCases.ctlFile;
import static io.restante.bench.wide.CtlCases.ctlLines;
import static io.restante.bench.wide.ServerCases.onServer;
import static io.restante.bench.wide.WideCase.Plain.READ;
import static io.restante.bench.wide.WideCase.Plain.RECEIVE;
import static io.restante.bench.wide.WideCase.Plain.SEND;
import static io.restante.bench.wide.WideCase.Plain.WRITE;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The table of all cases. A name has the interface, the feature and the operation. */
final class Cases {
  /** How often a case repeats a request whose result does not grow with the input. */
  private static final int REPEATS = 10;

  static final List<WideCase> ALL =
      List.of(
          of("plain.send", 3_000, SEND, QueueCases::send),
          of("plain.receive", 3_000, RECEIVE, QueueCases::receive),
          of("plain.write", 500, WRITE, QueueCases::sendOne),
          of("plain.read", 500, READ, QueueCases::show),

          // Queues over REST
          of("rest.queue.create", 200, WRITE, timed(QueueCases::createMany)),
          of("rest.queue.list", 300, RECEIVE, list(QueueCases::createMany, "queues", "queues")),
          of("rest.queue.send-with-key", 300, WRITE, QueueCases::sendWithKey),
          of("rest.queue.send-duplicate", 1_000, SEND, QueueCases::sendDuplicates),
          of("rest.queue.send-delayed", 1_000, SEND, QueueCases::sendDelayed),
          of("rest.queue.replace", 1_000, SEND, QueueCases::replace),
          of("rest.queue.expire", 1_000, SEND, QueueCases::expire),
          of("rest.queue.receive-in-order", 1_000, RECEIVE, QueueCases::receiveInOrder),
          of("rest.queue.receive-subqueues", 1_000, RECEIVE, QueueCases::receiveSubqueues),
          of("rest.queue.receive-protected", 1_000, RECEIVE, QueueCases::receiveProtected),
          of("rest.queue.select", 10_000, RECEIVE, QueueCases::select),
          of("rest.queue.renew", 1_000, RECEIVE, QueueCases::renew),
          of("rest.queue.nack-retry", 1_000, RECEIVE, QueueCases::retry),
          of("rest.queue.nack-park", 2_000, RECEIVE, QueueCases::park),
          of("rest.queue.nack-move", 2_000, RECEIVE, QueueCases::move),
          of("rest.queue.redrive", 1_000, RECEIVE, QueueCases::redrive),
          of(
              "rest.queue.dead-letters",
              1_000,
              RECEIVE,
              list(QueueCases::fillDeadLetters, "queues/q/dead-letters", "deadLetters")),
          of(
              "rest.queue.messages",
              2_000,
              RECEIVE,
              list(QueueCases::fill, "queues/q/messages", "messages")),
          of(
              "rest.queue.leased",
              5_000,
              READ,
              view(QueueCases::fillAndLease, "queues/q/messages?state=LEASED")),
          of("rest.queue.payload", 200, READ, QueueCases::readPayloads),
          of("rest.queue.purge", 2_000, RECEIVE, QueueCases::purge),
          of("rest.queue.delete", 2_000, RECEIVE, QueueCases::delete),
          of("rest.queue.forward", 1_000, RECEIVE, QueueCases::forward),
          of("rest.queue.push", 500, WRITE, QueueCases::push),

          // Topics and groups over REST
          of("rest.topic.publish", 2_000, SEND, TopicCases::publish),
          of("rest.topic.publish-cloud-event", 300, WRITE, TopicCases::publishCloudEvents),
          of(
              "rest.topic.read",
              2_000,
              RECEIVE,
              list(TopicCases::fill, "topics/t/events", "events")),
          of(
              "rest.topic.read-key",
              2_000,
              READ,
              view(TopicCases::fillLatest, "topics/t/events?key=k1")),
          of(
              "rest.topic.latest",
              1_000,
              RECEIVE,
              list(TopicCases::fillLatest, "topics/t/latest?withRetained=true", "events")),
          of("rest.topic.purge", 2_000, RECEIVE, TopicCases::purge),
          of("rest.group.create", 200, WRITE, timed(TopicCases::createGroups)),
          of(
              "rest.group.list",
              200,
              RECEIVE,
              list(TopicCases::createGroups, "topics/t/groups", "groups")),
          of("rest.group.receive", 2_000, RECEIVE, TopicCases::receive),
          of("rest.group.receive-in-order", 1_000, RECEIVE, TopicCases::receiveInOrder),
          of("rest.group.select", 10_000, RECEIVE, TopicCases::select),
          of("rest.group.filter", 10_000, RECEIVE, TopicCases::filter),
          of("rest.group.nack-park", 1_000, RECEIVE, TopicCases::park),
          of("rest.group.nack-move", 1_000, RECEIVE, TopicCases::move),
          of("rest.group.redrive", 1_000, RECEIVE, TopicCases::redrive),
          of("rest.group.replay", 1_000, RECEIVE, TopicCases::replay),
          of("rest.group.seek", 2_000, WRITE, TopicCases::seek),
          of("rest.group.push", 500, WRITE, TopicCases::push),

          // Mailboxes and devices over REST
          of("rest.mailbox.submit", 2_000, SEND, MailboxCases::submit),
          of("rest.mailbox.submit-with-shares", 1_000, SEND, MailboxCases::submitWithShares),
          of("rest.mailbox.replace", 1_000, SEND, MailboxCases::replace).since(8),
          of("rest.mailbox.receive", 2_000, RECEIVE, MailboxCases::receive),
          of("rest.mailbox.drain", 1_000, RECEIVE, MailboxCases::drain),
          of("rest.mailbox.discard", 200, WRITE, MailboxCases::discard),
          of("rest.mailbox.discard-sender", 1_000, RECEIVE, MailboxCases::discardSender),
          of("rest.mailbox.receipts", 500, RECEIVE, MailboxCases::receipts),
          of("rest.mailbox.reports", 500, RECEIVE, MailboxCases::reports).since(8),
          of("rest.mailbox.status", 300, READ, MailboxCases::status).since(8),
          of("rest.mailbox.forward", 1_000, RECEIVE, MailboxCases::forward).since(8),
          of("rest.mailbox.shorten", 1_000, RECEIVE, MailboxCases::shortenRetention),
          of("rest.device.enrol", 500, WRITE, timed(MailboxCases::enrol)),
          of("rest.device.log-in", 300, READ, MailboxCases::logIn),
          of("rest.device.broadcast", 500, SEND, MailboxCases::broadcast),
          of("rest.device.wake", 200, WRITE, MailboxCases::wake),
          of("rest.device.list", 1_000, RECEIVE, list(MailboxCases::enrol, "devices", "devices"))
              .since(8),
          of(
              "rest.device.list-mailboxes",
              2_000,
              RECEIVE,
              list(MailboxCases::enrol, "mailboxes", "mailboxes")),
          of(
              "rest.device.list-principals",
              1_000,
              RECEIVE,
              list(MailboxCases::enrol, "/principals?prefix=device:DOMAIN:", "principals")),
          of(
                  "rest.device.pending",
                  500,
                  RECEIVE,
                  list(MailboxCases::fillDevices, "pending-envelopes", "envelopes"))
              .since(8),
          of(
              "rest.device.access",
              1_000,
              READ,
              view(MailboxCases::enrol, "/principals?domain=DOMAIN&resource=mailboxes/d1")),
          of("rest.device.erase", 1_000, WRITE, MailboxCases::erase),
          of("rest.device.erase-batch", 1_000, WRITE, MailboxCases::eraseInBatches).since(8),

          // Records, atomic commands, schedules and sagas over REST
          of("rest.record.put", 300, WRITE, RecordCases::put),
          of("rest.record.get", 300, READ, RecordCases::get),
          of("rest.record.delete", 300, WRITE, RecordCases::delete),
          of(
              "rest.record.list",
              1_000,
              RECEIVE,
              list(RecordCases::fill, "collections/c/records", "records")),
          of("rest.command.run", 300, WRITE, RecordCases::command),
          of("rest.schedule.create", 200, WRITE, timed(RecordCases::createSchedules)),
          of(
              "rest.schedule.list",
              200,
              RECEIVE,
              list(RecordCases::createSchedules, "schedules", "schedules")),
          of("rest.schedule.run", 100, WRITE, RecordCases::runSchedules),
          of("rest.schedule.backfill", 1_000, SEND, RecordCases::backfill),
          of("rest.saga.begin", 200, WRITE, timed(RecordCases::beginSagas)),
          of("rest.saga.list", 200, RECEIVE, list(RecordCases::beginSagas, "sagas", "sagas")),
          of("rest.saga.cancel", 200, WRITE, RecordCases::cancelSagas),

          // restantectl
          of(
              "ctl.queue.send",
              2_000,
              SEND,
              ctl(CtlCases::writeMessages, "send q --lines --file FILE")),
          of(
              "ctl.queue.receive",
              1_000,
              RECEIVE,
              ctlLines(QueueCases::fill, "receive q --max SIZE")),
          of(
              "ctl.group.receive",
              1_000,
              RECEIVE,
              ctlLines(TopicCases::fill, "receive topics/t/groups/g --max SIZE")),
          of(
              "ctl.mailbox.receive",
              1_000,
              RECEIVE,
              ctlLines(MailboxCases::fill, "receive mailboxes/m --max SIZE")),
          of("ctl.record.list", 1_000, RECEIVE, ctlLines(RecordCases::fill, "list records c")),
          of(
              "ctl.dead-letters.save",
              500,
              RECEIVE,
              ctlFile(QueueCases::fillDeadLetters, "dead-letters save q")),
          of(
              "ctl.dead-letters.save-group",
              300,
              RECEIVE,
              ctlFile(TopicCases::fillDeadLetters, "dead-letters save topics/t/groups/g")),
          of(
              "ctl.dead-letters.discard",
              500,
              RECEIVE,
              ctl(QueueCases::fillDeadLetters, "dead-letters discard q --all --yes")),
          of("ctl.device.list", 1_000, RECEIVE, ctlLines(MailboxCases::enrol, "list devices")),
          of("ctl.device.check", 300, RECEIVE, ctl(MailboxCases::fillDevices, "check")),
          of("ctl.export.devices", 2_000, RECEIVE, ctl(MailboxCases::enrol, "export")),
          of("ctl.export.queues", 200, RECEIVE, ctlFile(QueueCases::createMany, "export")),
          of("ctl.apply.new", 200, WRITE, ctl(CtlCases::writeDefinitions, "apply FILE")),
          of(
              "ctl.apply.unchanged",
              200,
              READ,
              ctl(CtlCases::writeAppliedDefinitions, "apply FILE")),
          of("ctl.apply.principals", 200, READ, CtlCases::applyPrincipalsAgain),

          // The Java client and the sessions client
          of("java.queue.send", 2_000, SEND, ClientCases::send),
          of("java.queue.send-one", 300, WRITE, ClientCases::sendOne),
          of("java.queue.worker", 1_000, RECEIVE, ClientCases::work),
          of("java.queue.select", 3_000, RECEIVE, ClientCases::select),
          of("java.queue.outbox", 300, WRITE, ClientCases::outbox),
          of("java.command.worker", 300, WRITE, ClientCases::workWithCommands),
          of("java.topic.publish", 1_000, SEND, ClientCases::publish),
          of("java.topic.reader", 1_000, RECEIVE, ClientCases::read),
          of("java.group.worker", 1_000, RECEIVE, ClientCases::workInGroup),
          of("java.mailbox.submit", 1_000, SEND, ClientCases::submit),
          of("java.mailbox.worker", 500, RECEIVE, ClientCases::workInMailbox),
          of("java.device.enrol", 300, WRITE, ClientCases::enrol),
          of("java.record.put", 300, WRITE, ClientCases::putRecords),
          of("sessions.mailbox.chat", 100, WRITE, ClientCases::chat),

          // AMQP
          of("amqp.queue.send", 1_000, SEND, AmqpCases.send(QueueCases::create, "queues/q")),
          of("amqp.queue.send-one", 200, WRITE, AmqpCases::sendOne),
          of("amqp.queue.receive", 1_000, RECEIVE, AmqpCases.receive(QueueCases::fill, "queues/q")),
          of("amqp.queue.select", 3_000, RECEIVE, AmqpCases::select),
          of("amqp.queue.browse", 1_000, RECEIVE, AmqpCases::browse),
          of("amqp.topic.publish", 1_000, SEND, AmqpCases.send(TopicCases::create, "topics/t")),
          of(
              "amqp.group.receive",
              1_000,
              RECEIVE,
              AmqpCases.receive(TopicCases::fill, "topics/t/groups/g")),
          of(
              "amqp.mailbox.submit",
              1_000,
              SEND,
              AmqpCases.send(MailboxCases::create, "mailboxes/m")),
          of(
              "amqp.mailbox.receive",
              1_000,
              RECEIVE,
              AmqpCases.receive(MailboxCases::fill, "mailboxes/m")),

          // MCP
          of("mcp.queue.send", 1_000, SEND, McpCases::send),
          of("mcp.queue.receive", 1_000, RECEIVE, McpCases::receive),
          of(
              "mcp.queue.messages",
              1_000,
              RECEIVE,
              McpCases.list(
                  QueueCases::fill,
                  "list_messages",
                  Map.of("kind", "message", "queue", "q"),
                  "messages")),
          of("mcp.queue.payload", 200, READ, McpCases::getMessages),
          of("mcp.queue.create", 100, WRITE, McpCases::configure),
          of(
              "mcp.topic.read",
              1_000,
              RECEIVE,
              McpCases.list(TopicCases::fill, "read_events", Map.of("topic", "t"), "events")),
          of(
              "mcp.mailbox.list",
              500,
              RECEIVE,
              McpCases.list(
                  MailboxCases::enrol, "list_resources", Map.of("kind", "mailbox"), "mailboxes")),
          of("mcp.record.get", 200, READ, McpCases::getRecords),

          // The JavaScript client
          of("js.mailbox.submit", 200, WRITE, script(MailboxCases::create, "submit")),
          of("js.mailbox.outbox", 200, WRITE, script(MailboxCases::create, "outbox")),
          of("js.mailbox.receive", 1_000, RECEIVE, script(MailboxCases::fill, "receive")),

          // Session beans and JMS on the server
          of("bean.queue.send", 500, SEND, onServer(QueueCases::create, "enqueue")),
          of(
              "bean.queue.send-at-commit",
              1_000,
              SEND,
              onServer(QueueCases::create, "enqueue-at-commit")),
          of("bean.queue.receive", 500, RECEIVE, onServer(QueueCases::fill, "receive")),
          of("bean.topic.publish", 1_000, SEND, onServer(TopicCases::create, "publish")),
          of("bean.group.receive", 500, RECEIVE, onServer(TopicCases::fill, "receive-events")),
          of("bean.mailbox.submit", 500, SEND, onServer(MailboxCases::create, "submit")),
          of("bean.mailbox.drain", 1_000, RECEIVE, onServer(MailboxCases::fill, "drain")),
          of("bean.record.put", 500, WRITE, onServer(RecordCases::create, "put")),
          of("bean.record.get", 500, READ, onServer(RecordCases::fill, "get")),
          of("bean.saga.begin", 300, WRITE, onServer(QueueCases::create, "begin")),
          of("jms.queue.send", 1_000, SEND, onServer(QueueCases::create, "jms-send")),
          of("jms.queue.receive", 500, RECEIVE, onServer(QueueCases::fill, "jms-receive")),
          of("jms.queue.mdb", 1_000, RECEIVE, ServerCases::listen),
          of("jms.topic.publish", 1_000, SEND, onServer(TopicCases::create, "jms-publish")),
          of("jms.group.receive", 500, RECEIVE, onServer(TopicCases::fill, "jms-receive-events")),
          of("jms.mailbox.submit", 1_000, SEND, onServer(MailboxCases::create, "jms-submit")),

          // Spring
          of("spring.queue.send", 300, WRITE, SpringCases::send),
          of("spring.queue.listen", 1_000, RECEIVE, SpringCases::listenToQueue),
          of("spring.topic.publish", 300, WRITE, SpringCases::publish),
          of("spring.group.listen", 1_000, RECEIVE, SpringCases::listenToGroup),
          of("spring.mailbox.listen", 500, RECEIVE, SpringCases::listenToMailbox),

          // The main requests of the console's pages
          of("console.overview", 200, READ, view(QueueCases::fillMany, "overview", "samples")),
          of(
              "console.queues",
              200,
              READ,
              view(QueueCases::fillMany, "queues?sort=oldestSeconds&limit=10")),
          of(
              "console.queue",
              2_000,
              READ,
              view(
                  QueueCases::fillSubqueues,
                  "queues/q",
                  "queues/q/samples",
                  "queues/q/subqueues",
                  "queues/q/messages?state=READY&explain=true&limit=20")),
          of(
              "console.dead-letters",
              1_000,
              READ,
              view(
                  QueueCases::fillDeadLetters,
                  "dead-letters?limit=50",
                  "queues/q/dead-letters?limit=20")),
          of(
              "console.topic",
              2_000,
              READ,
              view(TopicCases::fill, "topics/t", "topics/t/groups", "topics/t/events?limit=20")),
          of(
              "console.group",
              1_000,
              READ,
              view(
                  TopicCases::fillDeadLetters,
                  "topics/t/groups/g",
                  "topics/t/groups/g/dead-letters?limit=20")),
          of(
              "console.mailboxes",
              500,
              READ,
              view(MailboxCases::fillDevices, "mailboxes?sort=fullPercent&limit=20")),
          of(
              "console.mailbox",
              2_000,
              READ,
              view(
                  MailboxCases::fill,
                  "mailboxes/m",
                  "mailboxes/m/senders",
                  "mailboxes/m/envelopes?content=false&limit=20")),
          of("console.devices", 500, READ, view(MailboxCases::fillDevices, "devices?limit=20"))
              .since(8),
          of(
              "console.collection",
              1_000,
              READ,
              view(RecordCases::fill, "collections/c", "collections/c/records?limit=20")),
          of(
              "console.audit",
              500,
              READ,
              view(MailboxCases::enrol, "/admin/audit?domain=DOMAIN&limit=20")),
          of(
                  "console.health",
                  100,
                  READ,
                  view(
                      MailboxCases::enrol,
                      "/admin/nodes",
                      "/admin/dispatch",
                      "/admin/outbox?includeDone=false",
                      "/admin/encryption",
                      "/admin/commits"))
              .since(8));

  private Cases() {}

  private static WideCase of(
      String name, int size, WideCase.Plain plain, Consumer<CaseTrial> steps) {
    return new WideCase(name, size, plain, 0, steps);
  }

  /** Returns the steps that measure how an input is stored. */
  private static Consumer<CaseTrial> timed(Consumer<CaseTrial> input) {
    return trial -> trial.time(() -> input.accept(trial));
  }

  /** Returns the steps that read all pages of a list, which has each item of the input. */
  private static Consumer<CaseTrial> list(Consumer<CaseTrial> input, String path, String field) {
    return input.andThen(
        trial ->
            trial.time(
                () -> CaseTrial.expect(trial.size(), trial.count(withDomain(trial, path), field))));
  }

  /** Returns the steps of a view that does not grow with the input. An item is the whole view. */
  private static Consumer<CaseTrial> view(Consumer<CaseTrial> input, String... paths) {
    return input.andThen(
        trial ->
            trial.time(
                REPEATS,
                () -> {
                  for (int i = 0; i < REPEATS; i++) {
                    Stream.of(paths).forEach(path -> trial.get(withDomain(trial, path)));
                  }
                }));
  }

  /** Returns the steps of an operation of the JavaScript client. */
  private static Consumer<CaseTrial> script(Consumer<CaseTrial> input, String operation) {
    return input.andThen(
        trial -> {
          List<String> command =
              List.of(
                  "node",
                  MeasuredBuild.inCheckout("bench/src/main/js/wide.mjs").toString(),
                  operation,
                  trial.domain(),
                  Integer.toString(trial.size()),
                  trial.text(),
                  trial.file("outbox").toString());
          trial.time(() -> trial.execute(command));
        });
  }

  private static String withDomain(CaseTrial trial, String path) {
    return path.replace("DOMAIN", trial.domain());
  }
}
