"""Uses the client that openapi-generator makes for Python. GeneratedClientsIT compares the output."""

import os

import restante as r

domain = os.environ["RESTANTE_DOMAIN"]
client = r.ApiClient(r.Configuration(host=os.environ["RESTANTE_ORIGIN"], access_token=os.environ["RESTANTE_TOKEN"]))
queues, messages = r.QueuesApi(client), r.MessagesApi(client)
topics, events, groups = r.TopicsApi(client), r.EventsApi(client), r.ConsumerGroupsApi(client)
schedules = r.SchedulesApi(client)

queues.put_queue(domain, "jobs", r.QueueRequest(max_attempts=3))
messages.send_message(domain, "jobs", r.SendRequest(message_id="tenant/17", payload={"item": "lamp"}))
delivery = messages.receive_messages(domain, "jobs", r.ReceiveRequest()).deliveries[0]
print("received", delivery.message_id, delivery.payload["item"])
messages.acknowledge_messages(domain, "jobs", r.SettleRequest(items=[r.SettleItem(token=delivery.token)]))
print("settled", queues.get_message(domain, "jobs", "tenant/17").state.value)

topics.put_topic(domain, "orders", r.TopicRequest())
groups.put_group(domain, "orders", "billing", r.GroupRequest(start=r.GroupStart("BEGINNING")))
published = events.publish_event(domain, "orders", r.PublishRequest(event_id="e1", type="order.placed", payload=[1]))
print("published", published.position)
event = groups.receive_events(domain, "orders", "billing", r.ReceiveEventsRequest()).deliveries[0]
groups.acknowledge_events(domain, "orders", "billing", r.SettleEventsRequest(items=[r.SettleItem(token=event.token)]))
print("consumed", event.type)
print("checked", r.AdministrationApi(client).check_counters(r.CheckRequest(domain=domain, topic_pattern="*")).checked)

plan = r.ScheduleRequest(cron="@yearly", send=r.ItemToSend(queue="jobs", payload="report"))
print("scheduled", len(schedules.put_schedule(domain, "reports", plan).next))

schedules.delete_schedule(domain, "reports")
groups.delete_group(domain, "orders", "billing")
topics.delete_topic(domain, "orders", force=True)
queues.delete_queue(domain, "jobs", force=True)
try:
    queues.get_queue(domain, "jobs")
except r.ApiException as refusal:
    print("refused", refusal.data.status)
