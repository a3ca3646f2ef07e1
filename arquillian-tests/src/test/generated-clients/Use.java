// Uses the client that openapi-generator makes for Java. GeneratedClientsIT compares the output.
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.*;
import org.openapitools.client.model.*;

void main() throws ApiException {
  String domain = System.getenv("RESTANTE_DOMAIN");
  ApiClient client = new ApiClient().setBasePath(System.getenv("RESTANTE_ORIGIN"));
  client.setBearerToken(System.getenv("RESTANTE_TOKEN"));

  var queues = new QueuesApi(client);
  var messages = new MessagesApi(client);
  queues.putQueue(domain, "jobs", new QueueRequest().maxAttempts(3), null, null, null);
  messages.sendMessage(
      domain,
      "jobs",
      new SendRequest().messageId("tenant/17").payload(Map.of("item", "lamp")),
      null);
  var delivery =
      messages.receiveMessages(domain, "jobs", new ReceiveRequest()).getDeliveries().getFirst();
  IO.println(
      "received "
          + delivery.getMessageId()
          + " "
          + ((Map<?, ?>) delivery.getPayload()).get("item"));
  var settle = new SettleRequest().addItemsItem(new SettleItem().token(delivery.getToken()));
  messages.acknowledgeMessages(domain, "jobs", settle, null);
  IO.println("settled " + queues.getMessage(domain, "jobs", "tenant/17").getState());

  var topics = new TopicsApi(client);
  var groups = new ConsumerGroupsApi(client);
  topics.putTopic(domain, "orders", new TopicRequest(), null, null, null);
  groups.putGroup(
      domain,
      "orders",
      "billing",
      new GroupRequest().start(new GroupStart("BEGINNING")),
      null,
      null,
      null);
  var publish = new PublishRequest().eventId("e1").type("order.placed").payload(List.of(1));
  var published = new EventsApi(client).publishEvent(domain, "orders", publish, null);
  IO.println("published " + published.getPublishReceipt().getPosition());
  var event =
      groups
          .receiveEvents(domain, "orders", "billing", new ReceiveEventsRequest())
          .getDeliveries()
          .getFirst();
  var settleEvent =
      new SettleEventsRequest().addItemsItem(new SettleItem().token(event.getToken()));
  groups.acknowledgeEvents(domain, "orders", "billing", settleEvent, null);
  IO.println("consumed " + event.getType());
  var check = new CheckRequest().domain(domain).topicPattern("*");
  IO.println("checked " + new AdministrationApi(client).checkCounters(check, null).getChecked());

  var schedules = new SchedulesApi(client);
  var plan =
      new ScheduleRequest().cron("@yearly").send(new ItemToSend().queue("jobs").payload("report"));
  IO.println(
      "scheduled "
          + schedules
              .putSchedule(domain, "reports", plan, null, null, null, null)
              .getNext()
              .size());

  schedules.deleteSchedule(domain, "reports", null, null, null);
  groups.deleteGroup(domain, "orders", "billing", null, null, null, null, null, null);
  topics.deleteTopic(domain, "orders", true, null, null, null, null, null);
  queues.deleteQueue(domain, "jobs", true, null, null, null, null);
  try {
    queues.getQueue(domain, "jobs");
  } catch (ApiException refusal) {
    IO.println("refused " + refusal.getCode());
  }
}
