import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:https";
import { describe, test } from "node:test";
import { Device, EventParser } from "../restante-device.mjs";
import { startMock } from "./mock.mjs";

const never = new Promise(() => {});
const end = (reason, problem) => `event: end\ndata: ${JSON.stringify({ reason, problem })}\n\n`;
/** All envelopes have one sequence, as two of them can after a restore of the database. */
const mail = (messageId, sender = "a") => `data: ${JSON.stringify({ sender, messageId, sequence: 1, body: "" })}\n\n`;

/** Returns a device that skips its pauses. `expire` ends its time limits of a given length at once. */
async function setUp(t, options = {}) {
  const { baseUrl, next } = await startMock(t);
  const retries = [];
  const pauses = [];
  const timers = new Map();
  const { setTimeout, clearTimeout } = globalThis;
  t.mock.method(globalThis, "setTimeout", (action, millis, ...rest) => {
    // The first timer after onRetry is the pause. It is recorded and skipped.
    const isPause = pauses.length < retries.length;
    if (isPause) pauses.push(millis);
    const timer = setTimeout(action, isPause ? 0 : millis, ...rest);
    timers.set(timer, { action, millis });
    return timer;
  });
  t.mock.method(globalThis, "clearTimeout", (timer) => {
    timers.delete(timer);
    clearTimeout(timer);
  });
  const onRetry = ({ code }) => retries.push(code);
  const device = new Device({ baseUrl, domain: "main", name: "bob", token: "t", onRetry, ...options });
  t.after(() => device.close());
  return {
    device,
    baseUrl,
    next,
    retries,
    pauses,
    async expire(millis) {
      await new Promise(setImmediate);
      [...timers.values()].filter((timer) => timer.millis === millis).forEach(({ action }) => action());
    },
    async acknowledged() {
      const request = await next();
      assert.match(request.url, /bob\/acknowledgements$/);
      request.answer();
      return request.json.items.map(({ messageId }) => messageId);
    },
  };
}

function deferred() {
  const result = {};
  result.promise = new Promise((resolve) => (result.resolve = resolve));
  return result;
}

describe("submit", { timeout: 120_000 }, () => {
  test("repeats the same envelope after each kind of failure", async (t) => {
    const { device, next, retries, expire } = await setUp(t);
    const submit = device.submit("alice", "Grüße 📮", { wake: false });
    const attempts = [];
    for (const react of [
      (request) => request.response.destroy(),
      (request) => request.refuse(503, "UNKNOWN_OUTCOME", true),
      (request) => request.response.writeHead(404).end("<h1>Not deployed</h1>"),
      (request) => request.response.end("<h1>Hotel network</h1>"),
      (request) => request.answer({ offline: true }),
      (request) => request.answer({}, 302, { Location: "/" }),
      (request) => expire(30_000).then(() => request.closed),
      (request) => request.answer({ messageId: "m", duplicate: true }),
    ]) {
      const request = await next();
      attempts.push(request.json);
      await react(request);
    }
    assert.deepEqual(await submit, { messageId: "m", duplicate: true });
    assert.equal(retries.join(" "), "NETWORK UNKNOWN_OUTCOME HTTP_404 BAD_RESPONSE BAD_RESPONSE HTTP_302 TIMEOUT");
    const body = Buffer.from("Grüße 📮").toString("base64");
    const { messageId } = attempts[0];
    assert.deepEqual(attempts, Array(8).fill({ messageId, body, contentType: "text/plain", wake: false }));
  });

  test("declares only a string as text, unless the caller names a type", async (t) => {
    const { device, next } = await setUp(t);
    const types = [];
    for (const [body, contentType] of [["a"], ["{}", "application/json"], [new Uint8Array(1)]]) {
      const submit = device.submit("alice", body, { contentType });
      const request = await next();
      types.push(request.json.contentType);
      request.answer();
      await submit;
    }
    assert.deepEqual(types, ["text/plain", "application/json", undefined]);
  });

  test("makes its ids also in a page without HTTPS", async (t) => {
    const { device, next } = await setUp(t);
    t.mock.method(crypto, "randomUUID", () => assert.fail("It is undefined there."));
    const [{ messageId }] = await Promise.all([device.submit("alice", ""), next().then((request) => request.answer())]);
    assert.match(messageId, /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
  });

  test("names an untrusted certificate as the cause of a failed connection", async (t) => {
    const command = "req -x509 -newkey ed25519 -noenc -subj /CN=restante -keyout -";
    const pem = execFileSync("openssl", command.split(" "), { stdio: "pipe" });
    const server = createServer({ key: pem, cert: pem });
    await once(server.listen(0, "127.0.0.1"), "listening");
    t.after(() => server.close());
    const { promise: failure, resolve: onRetry } = Promise.withResolvers();
    const { device } = await setUp(t, { baseUrl: `https://127.0.0.1:${server.address().port}/restante/v1`, onRetry });

    device.submit("alice", "hello").catch(() => {});

    assert.match((await failure).detail, /^The connection has failed: self-signed certificate.*NODE_EXTRA_CA_CERTS/);
  });

  test("keeps the order for one mailbox, and lets other mailboxes pass", async (t) => {
    const { device, next } = await setUp(t);
    const submits = ["1", "2"].map((messageId) => device.submit("alice", "", { messageId }));
    const first = await next();
    submits.push(device.submit("carol", "", { messageId: "other" }));
    for (const messageId of ["other", "1", "2"]) {
      const request = await next();
      assert.equal(request.json.messageId, messageId);
      request.answer();
      if (messageId === "other") first.refuse(429, "MAILBOX_FULL", true);
    }
    await Promise.all(submits);
  });

  test("fails the submits behind a refused one, but not the next call", async (t) => {
    const { device, next } = await setUp(t);
    const again = device.submit("alice", "").catch(({ messageId }) => device.submit("alice", "", { messageId }));
    const behind = [1, 2, 3].map(() => assert.rejects(device.submit("alice", ""), { code: "NOT_SENT" }));
    const first = await next();
    first.refuse(404, "NOT_FOUND");
    const second = await next();
    second.answer();
    assert.equal(second.json.messageId, first.json.messageId);
    await Promise.all([again, ...behind]);
  });

  test("adds its jitter to Retry-After, as seconds and as a date", async (t) => {
    const { device, next, pauses } = await setUp(t);
    const now = Math.floor(Date.now() / 1_000) * 1_000;
    t.mock.method(Date, "now", () => now);
    t.mock.method(Math, "random", () => 0.25);
    const submit = device.submit("alice", "");
    (await next()).answer({}, 429, { "Retry-After": "60" });
    (await next()).answer({}, 503, { "Retry-After": new Date(now + 90_000).toUTCString() });
    (await next()).answer({}, 503, { "Retry-After": "soon" });
    (await next()).answer();
    await submit;
    assert.deepEqual(pauses, [60_250, 90_500, 1_000]);
  });

  test("gives up if the next attempt would be too late", async (t) => {
    const { device, next } = await setUp(t);
    const submit = device.submit("alice", "", { messageId: "m" });
    (await next()).answer({}, 503, { "Retry-After": "601" });
    await assert.rejects(submit, { code: "HTTP_503", retryable: true, messageId: "m" });
  });

  test("names a request that is too large for a proxy, and does not repeat it", async (t) => {
    const { device, next } = await setUp(t);
    for (const status of [413, 414, 431]) {
      const submit = device.submit("alice", "");
      (await next()).response.writeHead(status, { "Content-Type": "text/html" }).end("<h1>nginx</h1>");
      const detail = /too (large|long) for a proxy/;
      await assert.rejects(submit, { code: `HTTP_${status}`, retryable: false, detail });
    }
  });

  test("tells onRetry which submit has failed", async (t) => {
    const failures = [];
    const onRetry = ({ code, messageId }) => failures.push(`${code} ${messageId}`);
    const { device, next } = await setUp(t, { onRetry, times: { firstBackoffMillis: 0 } });
    const submit = device.submit("alice", "", { messageId: "m" });
    (await next()).refuse(429, "MAILBOX_FULL", true);
    (await next()).answer();
    await submit;
    assert.deepEqual(failures, ["MAILBOX_FULL m"]);
  });

  test("limits the waiting submits, and close fails them", async (t) => {
    const { device, next } = await setUp(t);
    const waiting = Array.from({ length: 1_000 }, () => assert.rejects(device.submit("alice", ""), { code: "CLOSED" }));
    await assert.rejects(device.submit("alice", ""), { code: "NOT_SENT" });
    const request = await next();
    device.close();
    await Promise.all([...waiting, request.closed]);
  });

  test("names a wrong argument", async (t) => {
    const { device, baseUrl } = await setUp(t);
    await assert.rejects(device.submit("alice", { text: "hello" }), /A body must be/);
    assert.throws(() => new Device({ baseUrl, domain: "main", name: "bob" }), /"token" is missing/);
  });
});

describe("discard", { timeout: 120_000 }, () => {
  test("decides before the acknowledgement, and the handler runs again if it fails", async (t) => {
    const { device, next, acknowledged, retries } = await setUp(t);
    const statuses = [];
    device.receive(async (envelope) => statuses.push((await device.discard(envelope, "USER_REJECTED")).status));
    (await next()).stream(mail("1"));
    (await next()).refuse(503, "UNAVAILABLE", true);
    (await next()).stream(mail("1"));
    const request = await next();
    assert.match(request.url, /bob\/discards$/);
    assert.deepEqual(request.json, { sender: "a", messageId: "1", reason: "USER_REJECTED" });
    request.answer({ status: "DISCARDED" });
    assert.deepEqual(await acknowledged(), ["1"]);
    assert.deepEqual([statuses, retries], [["DISCARDED"], ["HANDLER_FAILED"]]);
  });
});

describe("tokens", { timeout: 120_000 }, () => {
  test("requests share one renewal, also if a refusal comes late", async (t) => {
    const asked = [];
    const { device, next } = await setUp(t, { token: (refused) => `t${asked.push(refused)}` });
    const submits = [device.submit("alice", ""), device.submit("carol", "")];
    for (const old of [await next(), await next()]) {
      old.refuse(401, "UNAUTHENTICATED");
      const repeated = await next();
      assert.equal(repeated.token, "t2");
      repeated.answer();
    }
    await Promise.all(submits);
    assert.deepEqual(asked, [undefined, "t1"]);
  });

  test("a function that hangs or throws is called again", async (t) => {
    const calls = [() => never, () => assert.fail("The provider is down."), () => "new"];
    const { device, next, expire } = await setUp(t, { token: () => calls.shift()() });
    const submit = device.submit("alice", "");
    await expire(30_000);
    const request = await next();
    assert.equal(request.token, "new");
    request.answer();
    await submit;
  });

  test("a fixed token that is refused ends the stream for good", async (t) => {
    const { device, next } = await setUp(t);
    const receiving = device.receive(() => {});
    (await next()).stream(end("UNAUTHENTICATED", { code: "UNAUTHENTICATED", retryable: false }));
    (await next()).refuse(401, "UNAUTHENTICATED");
    await assert.rejects(receiving, { code: "UNAUTHENTICATED" });
  });
});

describe("receive", { timeout: 120_000 }, () => {
  test("parses the same events wherever the chunks end", () => {
    const bytes = Buffer.from(": hi\n\nevent: end\r\ndata:ü: 📮\r\ndata: \u2028\r\n\r\nid: 1\ndata: x\n\ndata: cut\n");
    for (let size = 1; size <= bytes.length; size++) {
      const parser = new EventParser();
      const events = [];
      for (let at = 0; at < bytes.length; at += size) events.push(...parser.parse(bytes.subarray(at, at + size)));
      assert.deepEqual(events, [
        { name: "heartbeat", data: "hi" },
        { name: "end", data: "ü: 📮\n\u2028" },
        { name: "message", data: "x" },
      ]);
    }
  });

  test("refuses an endless event", () => {
    assert.throws(() => new EventParser().parse(Buffer.alloc(9_000_000, "x")), { code: "BAD_RESPONSE" });
  });

  test("waits for a slow handler, and acknowledges its envelope also after close", async (t) => {
    const { device, next, acknowledged, expire, retries } = await setUp(t);
    const [entered, finish] = [deferred(), deferred()];
    const receiving = device.receive(() => {
      entered.resolve();
      return finish.promise;
    });
    (await next()).stream(mail("1"), mail("2"));
    await entered.promise;
    await expire(45_000);
    const submit = device.submit("alice", "");
    const request = await next();
    assert.match(request.url, /alice\/envelopes$/, "No acknowledgement comes before this submit.");
    request.answer();
    await submit;
    device.close();
    finish.resolve();
    assert.deepEqual(await acknowledged(), ["1"]);
    assert.equal(await receiving, "CLOSED");
    assert.deepEqual(retries, []);
  });

  test("repeats the envelope whose handler throws, before any later one", async (t) => {
    const { device, next, acknowledged, retries } = await setUp(t);
    const calls = [];
    device.receive(async ({ messageId }) => {
      if (calls.push(messageId) === 2) throw new Error("The disk is full.");
    });
    (await next()).stream(mail("1"), mail("2"), mail("3"));
    assert.deepEqual(await acknowledged(), ["1"]);
    (await next()).stream(mail("2"), mail("3"));
    assert.deepEqual(await acknowledged(), ["2", "3"]);
    assert.deepEqual(calls, ["1", "2", "2", "3"]);
    assert.deepEqual(retries, ["HANDLER_FAILED"]);
  });

  test("recognizes a redelivery by sender and message id, and acknowledges it again", async (t) => {
    const { device, next, acknowledged } = await setUp(t);
    const calls = [];
    device.receive(({ sender, messageId }) => calls.push(sender + messageId));
    (await next()).stream(mail("1"));
    (await next()).response.destroy();
    (await next()).stream(mail("1"), "event: future\ndata: ?\n\n", mail("1", "b"), mail("2"));
    assert.deepEqual(await acknowledged(), ["1", "1", "2"]);
    assert.deepEqual(calls, ["a1", "b1", "a2"]);
  });

  test("acknowledges a backlog in batches of at most 100", async (t) => {
    const { device, next, acknowledged } = await setUp(t);
    const ids = Array.from({ length: 150 }, (_, i) => `${i}`);
    device.receive(() => {});
    (await next()).stream(...ids.map((id) => mail(id)));
    assert.deepEqual([await acknowledged(), await acknowledged()], [ids.slice(0, 100), ids.slice(100)]);
  });

  test("acknowledges a backlog in batches also if each envelope is a chunk of its own", async (t) => {
    const { device, next, acknowledged } = await setUp(t);
    // They are more than the client reads ahead.
    const ids = Array.from({ length: 500 }, (_, i) => `${i}`.padEnd(1_000, "x"));
    const handled = [];
    device.receive(({ messageId }) => handled.push(messageId));
    const { response } = (await next()).stream();
    // Node.js joins the writes of one turn.
    for (const id of ids) await new Promise((written) => response.write(mail(id), () => setImmediate(written)));
    const batches = [];
    while (batches.flat().length < ids.length) batches.push(await acknowledged());
    assert.deepEqual([handled, batches.flat()], [ids, ids]);
    assert.ok(batches.length <= 25, `${batches.length} requests`);
  });

  test("closes a silent stream, and connects again", async (t) => {
    const { device, next, retries, expire } = await setUp(t);
    const connected = deferred();
    device.receive(() => {}, { onConnection: connected.resolve });
    const silent = (await next()).stream();
    await connected.promise;
    await expire(45_000);
    await silent.closed;
    (await next()).answer({ envelopes: [] });
    assert.match((await next()).url, /bob\/events\?content=true&replace=true$/);
    assert.deepEqual(retries, ["TIMEOUT"]);
  });

  test("doubles its random pause up to a limit, until a stream makes progress", async (t) => {
    const { device, next, acknowledged, pauses } = await setUp(t);
    t.mock.method(Math, "random", () => 0.5);
    device.receive(() => {});
    for (let i = 0; i < 7; i++) (await next()).stream().response.end();
    (await next()).stream(mail("1"), end("STOPPING"));
    await acknowledged();
    await next();
    assert.deepEqual(pauses, [500, 1_000, 2_000, 4_000, 8_000, 15_000, 15_000, 500]);
  });

  test("reconnects if its own unanswered request may have replaced it, but only for a while", async (t) => {
    const { device, next, expire } = await setUp(t);
    const receiving = device.receive(() => {});
    await next();
    await expire(30_000);
    (await next()).answer({ envelopes: [] });
    (await next()).stream(end("REPLACED"));
    const third = await Promise.race([next(), receiving.then(assert.fail)]);
    const later = performance.now() + 30_001;
    t.mock.method(performance, "now", () => later);
    third.stream(end("REPLACED"));
    assert.equal(await receiving, "REPLACED");
  });

  test("stops if a newer stream replaces it, or its mailbox is gone", async (t) => {
    const { device, next, retries } = await setUp(t);
    const replaced = device.receive(assert.fail);
    await assert.rejects(device.receive(assert.fail), /receives already/);
    (await next()).stream(mail("1"), end("REPLACED"));
    assert.equal(await replaced, "REPLACED");
    const refused = device.receive(assert.fail);
    (await next()).stream(end("REFUSED", { code: "NOT_FOUND", retryable: false }));
    await assert.rejects(refused, { code: "NOT_FOUND" });
    assert.deepEqual(retries, []);
  });
});
