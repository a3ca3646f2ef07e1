// Uses the client that openapi-generator makes for TypeScript. GeneratedClientsIT compares the output.
import * as r from "./index";

const domain = process.env.RESTANTE_DOMAIN ?? "main";
const client = new r.Configuration({ basePath: process.env.RESTANTE_ORIGIN, accessToken: process.env.RESTANTE_TOKEN });

async function main(): Promise<void> {
  const [queues, messages] = [new r.QueuesApi(client), new r.MessagesApi(client)];
  const jobs = { domain, queue: "jobs" };
  await queues.putQueue({ ...jobs, queueRequest: { maxAttempts: 3 } });
  await messages.sendMessage({ ...jobs, sendRequest: { messageId: "tenant/17", payload: { item: "lamp" } } });
  const [delivery] = (await messages.receiveMessages({ ...jobs, receiveRequest: {} })).deliveries;
  console.log("received", delivery.messageId, delivery.payload.item);
  await messages.acknowledgeMessages({ ...jobs, settleRequest: { items: [{ token: delivery.token }] } });
  console.log("settled", (await queues.getMessage({ ...jobs, message: "tenant/17" })).state);

  const [topics, events, groups] = [new r.TopicsApi(client), new r.EventsApi(client), new r.ConsumerGroupsApi(client)];
  const orders = { domain, topic: "orders" };
  const billing = { ...orders, group: "billing" };
  await topics.putTopic({ ...orders, topicRequest: {} });
  await groups.putGroup({ ...billing, groupRequest: { start: "BEGINNING" } });
  const publishRequest = { eventId: "e1", type: "order.placed", payload: [1] };
  const published = await events.publishEvent({ ...orders, publishRequest });
  console.log("published", "position" in published ? `${published.position}` : "a batch");
  const [event] = (await groups.receiveEvents({ ...billing, receiveEventsRequest: {} })).deliveries;
  await groups.acknowledgeEvents({ ...billing, settleEventsRequest: { items: [{ token: event.token }] } });
  console.log("consumed", event.type);
  const checkRequest = { domain, topicPattern: "*" };
  console.log("checked", `${(await new r.AdministrationApi(client).checkCounters({ checkRequest })).checked}`);

  const schedules = new r.SchedulesApi(client);
  const reports = { domain, schedule: "reports" };
  const scheduleRequest = { cron: "@yearly", send: { queue: "jobs", payload: "report" } };
  console.log("scheduled", `${(await schedules.putSchedule({ ...reports, scheduleRequest })).next.length}`);

  await schedules.deleteSchedule(reports);
  await groups.deleteGroup(billing);
  await topics.deleteTopic({ ...orders, force: true });
  await queues.deleteQueue({ ...jobs, force: true });
  await queues.getQueue(jobs).catch((refusal: r.ResponseError) => console.log("refused", `${refusal.response.status}`));
}

void main();
