// Ships one order over AMQP. Arguments: URL, address of the orders, address of the shipments.
import rhea from "rhea";
import WebSocket from "ws";

const [url, orders, shipping] = process.argv.slice(2);
const { protocol, hostname, port } = new URL(url);
const webSocket = rhea.websocket_connect(WebSocket)(url, ["amqp"], {});
const address = { host: hostname, port: Number(port) };
const connection = rhea.connect({
  ...address,
  username: "shop",
  password: process.env.RESTANTE_TOKEN,
  reconnect: false,
  connection_details: () => (protocol === "amqp:" ? address : { ...address, ...webSocket() }),
});
const sender = connection.open_sender(shipping);
const receiver = connection.open_receiver({ source: orders, autoaccept: false, credit_window: 0 });
receiver.add_credit(1);

receiver.on("message", ({ message: order, delivery }) => {
  const { item } = JSON.parse(order.body.content.toString());
  // If the order comes again, Restante recognizes the id of the shipment.
  sender.send({ message_id: `ship-${order.message_id}`, body: { item, parcels: 1 } });
  sender.once("accepted", () => {
    delivery.accept();
    console.log("Shipped", order.message_id);
    connection.close();
  });
});
sender.on("rejected", ({ delivery }) => {
  throw new Error(delivery.remote_state.error.description);
});
connection.on("disconnected", ({ error }) => {
  if (!connection.is_closed()) throw error ?? new Error("The connection was lost.");
});
