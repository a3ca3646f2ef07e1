import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { FileStore } from "../file-store.mjs";
import { Outbox } from "../outbox.mjs";
import { Device } from "../restante-device.mjs";
import { startMock } from "./mock.mjs";

const textOf = ({ json }) => Buffer.from(json.body, "base64").toString();
const accept = (request, fields) => request.answer({ messageId: request.json.messageId, ...fields });
const job = (messageId, fields) => ({ sender: "a", messageId, body: btoa(messageId), ...fields });

/** `open` returns another device on the same directory, as after a restart or in a second process. */
async function setUp(t) {
  const { baseUrl, next } = await startMock(t);
  const directory = await mkdtemp(join(tmpdir(), "outbox-"));
  const devices = [];
  t.after(() => {
    devices.forEach((device) => device.close());
    return rm(directory, { recursive: true, maxRetries: 5 });
  });
  function open(options, deviceOptions) {
    const retries = [];
    const onRetry = ({ code }) => retries.push(code);
    const defaults = { baseUrl, domain: "main", name: "handheld", token: "t", times: { firstBackoffMillis: 0 } };
    const device = new Device({ ...defaults, onRetry, ...deviceOptions });
    devices.push(device);
    const store = new FileStore(directory);
    const outbox = new Outbox(device, store, options);
    const changes = new EventEmitter();
    let last;
    return {
      device,
      store,
      outbox,
      retries,
      run: () => outbox.run({ onChange: (submits) => changes.emit("change", (last = submits)) }),
      async empty() {
        while (last?.length !== 0) await once(changes, "change");
      },
    };
  }
  /** Accepts all further submits. Returns the texts in the order in which a server would have stored them. */
  function acceptAll() {
    const stored = new Map();
    (async () => {
      for (;;) {
        const request = await next();
        if (!stored.has(request.json.messageId)) stored.set(request.json.messageId, textOf(request));
        accept(request);
      }
    })();
    return () => [...stored.values()];
  }
  return { baseUrl, next, directory, open, acceptAll };
}

describe("the outbox", { timeout: 120_000 }, () => {
  test("keeps a submit through each failure that says nothing about it", async (t) => {
    const { next, open } = await setUp(t);
    const { outbox, run, empty, retries } = open();
    const fields = { reportTo: "reports", replaceKey: "4711", contentType: "text/csv" };
    const { messageId } = await outbox.submit("depot", "Grüße 📮", fields);
    run();
    for (const react of [
      (request) => request.response.destroy(),
      (request) => request.refuse(429, "MAILBOX_FULL", true),
      (request) => request.response.writeHead(403).end("<h1>Log in to this network</h1>"),
      (request) => request.answer({ welcome: "to this network" }),
      accept,
    ]) {
      const request = await next();
      assert.deepEqual(request.json, { ...fields, messageId, body: Buffer.from("Grüße 📮").toString("base64") });
      react(request);
    }
    await empty();
    assert.deepEqual(retries, ["NETWORK", "MAILBOX_FULL", "HTTP_403", "BAD_RESPONSE"]);
  });

  test("is done with a submit that has expired or was replaced, once onSent has returned", async (t) => {
    const { next, open } = await setUp(t);
    const states = [];
    const onSent = (submit, { state }) => assert.notEqual(states.push(`${submit.text()} ${state}`), 1);
    const { outbox, run, empty, retries } = open({ onSent });
    await Promise.all(["1", "2"].map((text) => outbox.submit("depot", text)));
    run();
    for (const state of ["EXPIRED", "EXPIRED", "REPLACED"]) accept(await next(), { duplicate: true, state });
    await empty();
    assert.deepEqual([states, retries], [["1 EXPIRED", "1 EXPIRED", "2 REPLACED"], ["HANDLER_FAILED"]]);
  });

  test("keeps the order for each spelling of a mailbox, and lets other mailboxes pass", async (t) => {
    const { next, open, acceptAll } = await setUp(t);
    const { outbox, run, empty } = open();
    run();
    await Promise.all([outbox.submit("depot", "1"), outbox.submit(" depot\n", "2")]);
    const first = await next();
    await outbox.submit("office", "other");
    const other = await next();
    assert.equal(textOf(other), "other");
    accept(other);
    first.refuse(429, "MAILBOX_FULL", true);
    const stored = acceptAll();
    await empty();
    assert.deepEqual(stored(), ["1", "2"]);
  });

  test("sends the submits of two users of a store in one order", async (t) => {
    const { open, acceptAll } = await setUp(t);
    const both = [open(), open()];
    const stored = acceptAll();
    const texts = Array.from({ length: 30 }, (_, i) => `${i}`);
    both.forEach(({ run }) => run());
    for (const text of texts) await both[text % 2].outbox.submit("depot", text);
    await both[0].outbox.sync();
    assert.deepEqual(stored(), texts);
  });

  test("notices the submit of another user of the store", async (t) => {
    const { next, open } = await setUp(t);
    const { run, empty } = open();
    run();
    await empty();
    const start = performance.now();
    await open().outbox.submit("depot", "1");
    assert.equal(textOf(await next()), "1");
    assert.ok(performance.now() - start < 25_000, "It has not waited for the poll.");
  });

  test("shows a rejected submit, and no sender sends it behind later ones", async (t) => {
    const { next, open } = await setUp(t);
    const [slow, { outbox }] = [open(), open()];
    await outbox.submit("depot", "1", { messageId: "1" });
    await outbox.submit("depot", "2");
    slow.run();
    const slowAttempt = await next();
    const syncing = outbox.sync();
    (await next()).refuse(413, "ENVELOPE_TOO_LARGE");
    accept(await next());
    assert.deepEqual(await syncing, { done: true, sent: 1, received: 0, waiting: 0, rejected: 1, failures: [] });
    await outbox.submit("depot", "3");
    slowAttempt.response.destroy();
    assert.equal(textOf(await next()), "3");

    const [rejected] = await open().outbox.list();
    assert.deepEqual([rejected.text(), rejected.rejection.code], ["1", "ENVELOPE_TOO_LARGE"]);
    await assert.rejects(outbox.submit("depot", "1", { messageId: "1" }), { code: "ENVELOPE_TOO_LARGE" });
    await outbox.delete(rejected);
    assert.deepEqual((await outbox.list()).map((submit) => submit.text()), ["3"]);
  });

  test("stops at a refused token or at close, and keeps its submits", async (t) => {
    const { next, open } = await setUp(t);
    const { device, outbox, run } = open();
    await outbox.submit("depot", "1");
    const refused = assert.rejects(run(), { code: "UNAUTHENTICATED" });
    (await next()).refuse(401, "UNAUTHENTICATED");
    await refused;
    const closed = run();
    await assert.rejects(run(), /runs already/);
    await next();
    device.close();
    await closed;
    assert.deepEqual((await outbox.list()).map(({ rejection }) => rejection), [undefined]);
  });

  test("refuses a submit at each limit, but not the repetition of a stored one", async (t) => {
    const { outbox } = (await setUp(t)).open({ maxSubmits: 2, maxBytes: 250 });
    const first = await outbox.submit("depot", "1", { messageId: "1" });
    await assert.rejects(outbox.submit("depot", "x".repeat(100)), { code: "OUTBOX_FULL" });
    await outbox.submit("depot", "2");
    await assert.rejects(outbox.submit("depot", "3"), { code: "OUTBOX_FULL" });
    assert.equal((await outbox.submit("depot", "1", { messageId: "1" })).key, first.key);
    await assert.rejects(outbox.submit("depot", "other", { messageId: "1" }), { code: "MESSAGE_ID_CONFLICT" });
    await outbox.delete(first);
    await outbox.submit("depot", "3");
    assert.deepEqual((await outbox.list()).map((submit) => submit.text()), ["2", "3"]);
  });

  test("does not send the submits of another device", async (t) => {
    const { open } = await setUp(t);
    await open().outbox.submit("depot", "1");
    const { sent, waiting } = await open({}, { name: "other" }).outbox.sync();
    assert.deepEqual([sent, waiting, (await open().outbox.list()).length], [0, 0, 1]);
  });

  test("names the submits of another device if they fill the store", async (t) => {
    const { open } = await setUp(t);
    await open().outbox.submit("depot", "1");
    const { outbox } = open({ maxSubmits: 1 }, { name: "other" });
    await assert.rejects(outbox.submit("depot", "2"), { code: "OUTBOX_FULL", detail: /other devices.*main\/handheld/ });
  });

  test("offers no rejected submit for a retry that would replace a later version", async (t) => {
    const { next, open } = await setUp(t);
    const { outbox, store } = open();
    const texts = async () => (await outbox.list()).map((submit) => submit.text());
    await outbox.submit("depot", "v1", { replaceKey: "job" });
    await outbox.submit("depot", "other job", { replaceKey: "other" });
    await outbox.submit("depot", "v2", { replaceKey: "job" });
    const refused = outbox.sync();
    for (let i = 0; i < 3; i++) (await next()).refuse(404, "NOT_FOUND");
    await refused;
    assert.deepEqual(await texts(), ["other job", "v2"]);

    await outbox.submit("depot", "v3", { replaceKey: "job" });
    assert.deepEqual(await texts(), ["other job", "v3"]);
    await Promise.all([outbox.sync(), next().then(accept)]);
    assert.deepEqual([await texts(), (await store.list()).length], [["other job"], 1]);
  });

  test("sends an entry of release 8 as it is, and recognizes its repetition", async (t) => {
    const { next, open } = await setUp(t);
    const { outbox, store } = open();
    const request = { ttlSeconds: 60, messageId: "m", body: btoa("1") };
    const id = JSON.stringify(["main/handheld", "depot", "m"]);
    const entry = { id, device: "main/handheld", mailbox: "depot", request, storedAt: "2020-01-01T00:00:00.000Z" };
    const { key } = await store.add({ ...entry, bytes: 50 }, { maxSubmits: 1, maxBytes: 50 });

    assert.equal((await outbox.submit("depot", "1", { messageId: "m", ttlSeconds: 60 })).key, key);
    const syncing = outbox.sync();
    const sent = await next();
    accept(sent);
    assert.deepEqual([sent.json, (await syncing).sent], [request, 1]);
  });

  test("refuses a field at once that Restante would refuse", async (t) => {
    const { outbox } = (await setUp(t)).open();
    for (const [name, value] of [
      ["messageId", 4711],
      ["messageId", "a b"],
      ["replaceKey", ""],
      ["ttlSeconds", "60"],
      ["ttlSeconds", 0.5],
      ["reportTo", "a/b"],
      ["wake", "no"],
      ["ttl", 60],
    ]) {
      const message = new RegExp(`^"${name}"`);
      await assert.rejects(outbox.submit("depot", "1", { [name]: value }), { name: "TypeError", message });
    }
    await assert.rejects(outbox.submit("the depot", "1"), /The mailbox must be/);
    await assert.rejects(outbox.submit("depot", "1", { acknowledgeTo: "a", replaceKey: "k" }), /must be absent/);
    assert.deepEqual(await outbox.list(), []);
  });

  test("reports a failure of its store, and continues after it", async (t) => {
    const { next, open } = await setUp(t);
    const { outbox, store, run, empty, retries } = open();
    for (const method of ["add", "list", "delete"]) {
      t.mock.method(store, method, () => Promise.reject(new Error("no space left")), { times: 1 });
    }
    await assert.rejects(outbox.submit("depot", "1"), { code: "STORE_FAILED", detail: /no space left/ });
    await outbox.submit("depot", "2");
    run();
    accept(await next());
    accept(await next());
    await empty();
    assert.deepEqual(retries, ["STORE_FAILED", "STORE_FAILED"]);
  });

  test("names a wrong argument", async (t) => {
    const { open } = await setUp(t);
    const { outbox, device } = open();
    await assert.rejects(outbox.submit(" ", "1"), /mailbox is missing/);
    await assert.rejects(outbox.submit("depot", { text: "1" }), /A body must be/);
    await assert.rejects(outbox.submit("depot", new Uint8Array(4 * 2 ** 20 + 1)), { code: "ENVELOPE_TOO_LARGE" });
    await assert.rejects(outbox.delete("1"), /Pass a submit/);
    assert.throws(() => open({ maxSubmits: "10" }), /"maxSubmits" must be/);
    assert.throws(() => new Outbox(device, "outbox"), /must be a store/);
  });

  test("sends each confirmed report of processes that were killed offline once and in order", async (t) => {
    const { directory, open, acceptAll } = await setUp(t);
    const silent = await startMock(t);
    const env = { BASE: silent.baseUrl, DOMAIN: "main", TOKEN: "t", OUTBOX: directory };
    const program = fileURLToPath(new URL("handheld.mjs", import.meta.url));
    const reportsOf = (name, length) => Array.from({ length }, (_, i) => `${name}${i}`);
    const killWhileItStores = async (name) => {
      const child = spawn(process.execPath, [program, "run", ...reportsOf(name, 200)], { env });
      t.after(() => child.kill("SIGKILL"));
      let confirmed = 0;
      createInterface(child.stdout).on("line", () => ++confirmed === 10 && child.kill("SIGKILL"));
      assert.deepEqual(await once(child, "close"), [null, "SIGKILL"]);
      return { name, confirmed };
    };
    const processes = await Promise.all(["a", "b"].map(killWhileItStores));

    const stored = acceptAll();
    assert.equal((await open().outbox.sync(undefined, { limitMillis: Infinity })).rejected, 0);
    for (const { name, confirmed } of processes) {
      const reports = stored().filter((text) => text.startsWith(name));
      assert.deepEqual(reports, reportsOf(name, Math.max(confirmed, reports.length)));
    }
  });
});

describe("sync", { timeout: 120_000 }, () => {
  test("sends, handles all pages, sends the answers, and returns", async (t) => {
    const { next, open } = await setUp(t);
    const { outbox } = open();
    await outbox.submit("depot", "first");
    const syncing = outbox.sync((envelope) => outbox.submit("depot", `${envelope.text()} ${envelope.outcomeVisible}`));
    accept(await next());
    for (const [id, hasMore] of [["1", true], ["2", false]]) {
      const pull = await next();
      assert.match(pull.url, /handheld\/envelopes\?limit=\d+$/);
      pull.answer({ envelopes: [job(id, { outcomeVisible: true })], hasMore });
      const acknowledgement = await next();
      assert.deepEqual(acknowledgement.json.items, [{ sender: "a", messageId: id }]);
      acknowledgement.answer();
    }
    for (const text of ["1 true", "2 true"]) {
      const request = await next();
      assert.equal(textOf(request), text);
      accept(request);
    }
    assert.deepEqual(await syncing, { done: true, sent: 3, received: 2, waiting: 0, rejected: 0, failures: [] });
  });

  test("returns its failures when it is offline, and lets no submit overtake", async (t) => {
    const { next, open } = await setUp(t);
    const { outbox } = open();
    await Promise.all(["1", "2"].map((text) => outbox.submit("depot", text)));
    const syncing = outbox.sync(assert.fail);
    (await next()).response.destroy();
    (await next()).response.end("<h1>Hotel network</h1>");
    const { done, waiting, failures } = await syncing;
    assert.deepEqual([done, waiting, failures.map(({ code }) => code)], [false, 2, ["NETWORK", "BAD_RESPONSE"]]);
  });

  test("acknowledges only the envelopes before a handler that throws", async (t) => {
    const { next, open } = await setUp(t);
    const syncing = open().outbox.sync(({ messageId }) => assert.notEqual(messageId, "2"));
    (await next()).answer({ envelopes: [job("1"), job("2"), job("3")], hasMore: false });
    const acknowledgement = await next();
    assert.deepEqual(acknowledgement.json.items, [{ sender: "a", messageId: "1" }]);
    acknowledgement.answer();
    const { done, received, failures } = await syncing;
    assert.deepEqual([done, received, failures[0].code], [false, 1, "HANDLER_FAILED"]);
  });

  test("renews an expired token, and begins nothing after its time limit", async (t) => {
    const { next, open } = await setUp(t);
    const { outbox } = open({}, { token: (refused) => (refused ? "new" : "old") });
    await Promise.all(["1", "2"].map((text) => outbox.submit("depot", text)));
    const syncing = outbox.sync(assert.fail);
    (await next()).refuse(401, "UNAUTHENTICATED");
    const request = await next();
    assert.equal(request.token, "new");
    const later = performance.now() + 25_000;
    t.mock.method(performance, "now", () => later);
    accept(request);
    assert.deepEqual(await syncing, { done: false, sent: 1, received: 0, waiting: 1, rejected: 0, failures: [] });
  });
});
