// Two devices exchange mail on a real server, with tokens that expire after seconds. MessengerIT runs this program,
// kills the node under it, and then closes its standard input to make it finish.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { api } from "../api.mjs";
import { Device } from "../../../client/js/restante-device.mjs";

const { BASE: baseUrl, DOMAIN: domain, ADMIN_TOKEN: adminToken } = process.env;
const admin = api(baseUrl, adminToken);
const renewed = new Set();
const retries = new Set();

async function enrol(name) {
  const { principalId } = await admin("PUT", `/domains/${domain}/devices/${name}`, { submitTo: ["*"] });
  async function token(refused) {
    if (refused) renewed.add(name);
    const expiresAt = new Date(Date.now() + 5_000);
    return (await admin("POST", `/principals/${principalId}/tokens`, { expiresAt })).token;
  }
  const onRetry = ({ code }) => retries.add(code);
  return new Device({ baseUrl, domain, name, token, onRetry, times: { maxBackoffMillis: 2_000 } });
}

const [alice, bob] = [await enrol("alice"), await enrol("bob")];
const [sent, received] = [[], []];
const arrivals = new EventEmitter();
const receiving = bob.receive((envelope) => {
  received.push(envelope.text());
  arrivals.emit("mail");
});

async function exchange(texts) {
  sent.push(...texts);
  await Promise.all(texts.map((text) => alice.submit("bob", text)));
  while (received.length < sent.length) await once(arrivals, "mail");
}

await exchange(["", "📮".repeat(60_000)]);
console.log("Exchanging");
process.stdin.resume();
while (!process.stdin.readableEnded || renewed.size < 2) {
  await exchange(Array.from({ length: 5 }, (_, i) => `Grüße ${sent.length + i}`));
}
while ((await admin("GET", `/domains/${domain}/mailboxes/bob`)).pendingCount > 0) {
  // The last acknowledgement is in flight, or waits for a new token.
}
bob.close();

assert.equal(await receiving, "CLOSED");
assert.deepEqual(received, sent);
assert.ok(retries.has("NETWORK") && retries.has("UNAUTHENTICATED"), [...retries].join());
console.log(`${sent.length} envelopes came once and in order, after retries for ${[...retries].join(", ")}.`);
