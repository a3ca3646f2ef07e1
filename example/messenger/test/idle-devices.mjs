// Devices that wait for mail, and print all that happens to them. IdleClientsIT runs this program with the arguments
// "HTTP_1_1" or "HTTP_2", and then "mailbox=base URL" for each device.
import { once } from "node:events";
import { connect } from "node:http2";
import { Readable } from "node:stream";
import { Device } from "../../../client/js/restante-device.mjs";

const [version, ...devices] = process.argv.slice(2);
const sessions = new Map();

/** Node's own fetch has only HTTP/1.1. As a browser does, this one keeps one connection for each origin. */
async function fetchWithHttp2(url, { method, headers, body, signal }) {
  const { origin, pathname, search } = new URL(url);
  if (!sessions.has(origin)) sessions.set(origin, connect(origin));
  const head = { ":method": method, ":path": pathname + search, ...headers };
  const request = sessions.get(origin).request(head, { signal });
  if (body) request.end(body);
  const [{ ":status": status, "content-type": type }] = await once(request, "response");
  return new Response(Readable.toWeb(request), { status, headers: { "Content-Type": type } });
}

if (version === "HTTP_2") globalThis.fetch = fetchWithHttp2;

await Promise.all(
  devices.map(async (argument) => {
    const [name, baseUrl] = argument.split("=");
    const print = (event) => console.log(`${name}: ${event}`);
    const { DOMAIN: domain, TOKEN: token } = process.env;
    const device = new Device({ baseUrl, domain, name, token, onRetry: print });
    const onConnection = (connected) => connected || print("disconnected");
    print(await device.receive(({ messageId }) => print(messageId), { onConnection }));
  }),
);
