// Slow links, slow handlers, proxies that hold streams back, and times to live. The tests move the clocks.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, test } from "node:test";
import { FileStore } from "../file-store.mjs";
import { Outbox } from "../outbox.mjs";
import { Device } from "../restante-device.mjs";
import { startMock } from "./mock.mjs";

const START = Date.parse("2030-01-01T00:00:00Z");
const DAY = 86_400_000;
const turn = () => new Promise(setImmediate);
const job = (sequence, fields) => ({ sender: "a", messageId: `${sequence}`, sequence, body: "", ...fields });
const event = (envelope) => `data: ${JSON.stringify(envelope)}\n\n`;
const expiringIn = (millis) => ({ expiresAt: new Date(START + millis).toISOString() });
const idsIn = ({ json }) => json.items.map(({ messageId }) => messageId);

/** Replaces the clocks. A timer fires only if `pass` reaches it, or at once if it has no delay. */
function mockClocks(t) {
  const timers = new Set();
  const clocks = { elapsed: 0, deviceError: 0, bootedAt: -DAY, timersSet: 0 };
  const { setTimeout, clearTimeout } = globalThis;
  t.mock.method(performance, "now", () => clocks.elapsed);
  t.mock.timers.enable({ apis: ["Date"], now: START });
  t.mock.method(globalThis, "setTimeout", (action, millis, ...rest) => {
    if (!millis) return setTimeout(action, 0, ...rest);
    const timer = setTimeout(() => {}, 0);
    timers.add(Object.assign(timer, { action: () => action(...rest), due: clocks.elapsed + millis }));
    clocks.timersSet++;
    return timer;
  });
  t.mock.method(globalThis, "clearTimeout", (timer) => timers.delete(timer) || clearTimeout(timer));
  return Object.assign(clocks, {
    async pass(millis) {
      for (const end = clocks.elapsed + millis; ; ) {
        await turn();
        const [timer] = [...timers].filter(({ due }) => due <= end).sort((a, b) => a.due - b.due);
        clocks.elapsed = timer?.due ?? end;
        t.mock.timers.setTime(START + clocks.elapsed + clocks.deviceError);
        if (!timer) return;
        timers.delete(timer);
        timer.action();
      }
    },
    setDeviceError(millis) {
      clocks.deviceError = millis;
      return clocks.pass(0);
    },
  });
}

/** `open` starts the program of the device. With `inBrowser`, its store knows no uptime. */
async function setUp(t) {
  const mock = await startMock(t);
  const directory = await mkdtemp(join(tmpdir(), "outbox-"));
  const clocks = mockClocks(t);
  const retries = [];
  const devices = [];
  t.after(() => {
    devices.forEach((device) => device.close());
    return rm(directory, { recursive: true, maxRetries: 5 });
  });
  function open({ inBrowser = false } = {}) {
    const options = { baseUrl: mock.baseUrl, domain: "main", name: "bob", token: "t" };
    const times = { firstBackoffMillis: 0 };
    const device = new Device({ ...options, times, onRetry: ({ code }) => retries.push(code) });
    devices.push(device);
    const store = new FileStore(directory);
    store.uptime = inBrowser ? undefined : () => clocks.elapsed - clocks.bootedAt;
    return { device, outbox: new Outbox(device, store) };
  }
  async function next(url = /./) {
    const request = await mock.next();
    assert.match(request.url, url);
    request.response.setHeader("Date", new Date(START + clocks.elapsed).toUTCString());
    return request;
  }
  return { ...open(), open, next, clocks, retries };
}

describe("a slow link", { timeout: 20_000 }, () => {
  test("sync handles an envelope whose page takes minutes", async (t) => {
    const { outbox, next, clocks } = await setUp(t);
    const syncing = outbox.sync(() => {});
    const { response } = await next(/envelopes\?limit=1$/);
    for (const part of JSON.stringify({ envelopes: [job(1)], hasMore: true }).match(/.{1,10}/g)) {
      const { timersSet } = clocks;
      response.write(part);
      while (clocks.timersSet === timersSet) await turn();
      await clocks.pass(20_000);
    }
    response.end();
    (await next(/acknowledgements$/)).answer();
    assert.deepEqual(await syncing, { done: false, sent: 0, received: 1, waiting: 0, rejected: 0, failures: [] });
  });

  test("a response that stops fails", async (t) => {
    const { outbox, next, clocks } = await setUp(t);
    const syncing = outbox.sync(assert.fail);
    const { response } = await next();
    const { timersSet } = clocks;
    response.write("{");
    while (clocks.timersSet === timersSet) await turn();
    await clocks.pass(60_000);
    assert.equal((await syncing).failures[0].code, "TIMEOUT");
  });

  test("the size of a page follows the link", async (t) => {
    const { outbox, next, clocks } = await setUp(t);
    outbox.sync(() => {}, { limitMillis: Infinity }).catch(() => {});
    const limits = [];
    for (const millis of [10, 10, 10, 20_000, 25_000, 0]) {
      const pull = await next();
      limits.push(Number(/limit=(\d+)/.exec(pull.url)?.[1]));
      await clocks.pass(millis);
      pull.answer({ envelopes: [job(limits.length)], hasMore: true });
      (await next()).answer();
    }
    assert.deepEqual(limits, [1, 8, 64, 100, 25, 5]);
  });

  test("uploads get the time that they need together, and sync fetches meanwhile", async (t) => {
    const { outbox, next, clocks } = await setUp(t);
    const mailboxes = ["a", "b", "c", "d", "e", "f"];
    for (const mailbox of mailboxes) await outbox.submit(mailbox, new Uint8Array(200_000));
    const syncing = outbox.sync(() => {});
    const uploads = [];
    while (uploads.length < mailboxes.length) uploads.push(await next());
    await clocks.pass(5_000);
    (await next(/bob\/envelopes/)).answer({ envelopes: [job(1)], hasMore: false });
    const acknowledgement = await next();
    acknowledgement.answer();
    await acknowledgement.closed;
    // Together they take 400 s at 32 kbit/s.
    await clocks.pass(400_000);
    uploads.forEach((upload) => upload.answer());
    const { sent, received } = await syncing;
    assert.deepEqual([sent, received], [6, 1]);
  });

  test("an upload gets twice the time after a timeout", async (t) => {
    const { device, next, clocks, retries } = await setUp(t);
    const submit = device.submit("alice", new Uint8Array(75_000));
    await next();
    await clocks.pass(101_000);
    const second = await next();
    await clocks.pass(190_000);
    second.answer();
    await submit;
    assert.deepEqual(retries, ["TIMEOUT"]);
  });
});

describe("a slow handler", { timeout: 20_000 }, () => {
  test("delays no earlier acknowledgement, also if its first request fails", async (t) => {
    const { device, next, clocks, retries } = await setUp(t);
    const [entered, finish] = [Promise.withResolvers(), Promise.withResolvers()];
    device.receive(({ sequence }) => sequence === 2 && (entered.resolve(), finish.promise));
    (await next()).stream(event(job(1)), event(job(2)));
    await entered.promise;
    await clocks.pass(1_000);
    (await next(/acknowledgements$/)).answer({ offline: true });
    const repeated = await next(/acknowledgements$/);
    repeated.answer();
    finish.resolve();
    assert.deepEqual([idsIn(repeated), idsIn(await next()), retries], [["1"], ["2"], ["BAD_RESPONSE"]]);
  });

  test("is followed by no envelope that has expired meanwhile", async (t) => {
    const { device, next, clocks } = await setUp(t);
    await clocks.setDeviceError(-DAY);
    const handled = [];
    device.receive(({ sequence }) => handled.push(sequence) === 1 && clocks.pass(75_000));
    const last = job(4, expiringIn(DAY));
    (await next()).stream(...[1, 2, 3].map((i) => event(job(i, expiringIn(60_000)))), event(last));
    (await next(/acknowledgements$/)).answer();
    (await next(/envelopes\?limit=1&after=1$/)).answer({ envelopes: [last] });
    assert.deepEqual([idsIn(await next()), handled], [["4"], [1, 4]]);
  });
});

describe("a stream that does not get through", { timeout: 20_000 }, () => {
  test("gives way to long polls, and is tried again later", async (t) => {
    const { device, next, clocks } = await setUp(t);
    const seen = [];
    device.receive(({ sequence }) => seen.push(sequence), { onConnection: (connected) => seen.push(connected) });
    for (const envelopes of [[job(1)], [job(2)]]) {
      await next(/events/);
      await clocks.pass(30_000);
      (await next(/envelopes\?limit=1$/)).answer({ envelopes });
      (await next(/acknowledgements$/)).answer();
    }
    (await next(/waitSeconds=20$/)).answer({ envelopes: [job(3)] });
    (await next(/acknowledgements$/)).answer();
    for (let polls = 0; polls < 20; polls++) {
      const poll = await next(/waitSeconds=20$/);
      await clocks.pass(45_000);
      poll.answer({ envelopes: [] });
    }
    await next(/events/);
    assert.deepEqual(seen, [1, 2, true, 3, false]);
  });

  test("stays a stream in an outage", async (t) => {
    const { device, next, clocks } = await setUp(t);
    device.receive(assert.fail);
    for (const url of [/events/, /envelopes/, /events/, /envelopes/]) {
      await next(url);
      await clocks.pass(30_000);
    }
    await next(/events/);
  });

  test("leaves an envelope that is too large for it to a pull", async (t) => {
    const { device, next } = await setUp(t);
    device.receive(() => {});
    (await next()).stream('data: {"body":"AAAA').response.end();
    (await next(/envelopes/)).answer({ envelopes: [job(1)] });
    assert.deepEqual(idsIn(await next()), ["1"]);
  });
});

describe("a time to live", { timeout: 20_000 }, () => {
  const rejectionsIn = async (outbox) => (await outbox.list()).map(({ rejection }) => rejection?.code);

  /** Lets the device learn the time of the server. */
  async function connect({ outbox, next }) {
    await Promise.all([outbox.sync(assert.fail), next().then((pull) => pull.answer({ envelopes: [] }))]);
  }

  test("ends the retries of a submit", async (t) => {
    const { device, next, clocks } = await setUp(t);
    const expired = assert.rejects(device.submit("alice", "", { ttlSeconds: 60 }), { code: "EXPIRED" });
    for (let attempts = 0; attempts < 2; attempts++) {
      await next();
      await clocks.pass(30_000);
    }
    await expired;
  });

  for (const [name, inBrowser, restart] of [
    ["while the page stays open", true, () => false],
    ["while the program does not run", false, () => true],
    ["after a restart of the machine", false, (clocks) => (clocks.bootedAt = 5_000)],
  ]) {
    test(`passes in the outbox ${name}`, async (t) => {
      const { open, clocks } = await setUp(t);
      await clocks.setDeviceError(-DAY);
      const first = open({ inBrowser });
      await first.outbox.submit("depot", "1", { ttlSeconds: 60 });
      await clocks.pass(70_000);
      const { outbox } = restart(clocks) ? open() : first;
      await outbox.sync();
      assert.deepEqual(await rejectionsIn(outbox), ["EXPIRED"]);
    });
  }

  test("passes in the outbox of a closed page that knew the time of the server", async (t) => {
    const { open, next, clocks } = await setUp(t);
    const first = open({ inBrowser: true });
    await connect({ ...first, next });
    await first.outbox.submit("depot", "1", { ttlSeconds: 60 });
    await clocks.pass(70_000);
    const { outbox } = open({ inBrowser: true });
    await Promise.all([outbox.sync(), next(/count$/).then((request) => request.answer({ count: 0 }))]);
    assert.deepEqual(await rejectionsIn(outbox), ["EXPIRED"]);
  });

  test("does not pass if only the clock of the device jumps", async (t) => {
    const { outbox, open, next, clocks } = await setUp(t);
    await outbox.submit("depot", "1", { ttlSeconds: 60 });
    await clocks.setDeviceError(365 * DAY);
    const syncing = open().outbox.sync();
    (await next(/depot/)).answer();
    assert.equal((await syncing).sent, 1);
  });

  test("does not pass if the clock jumps in a page that knew the time of the server", async (t) => {
    const { open, next, clocks } = await setUp(t);
    const { outbox } = open({ inBrowser: true });
    await connect({ outbox, next });
    await outbox.submit("depot", "1", { ttlSeconds: 60 });
    await clocks.setDeviceError(365 * DAY);
    const syncing = outbox.sync();
    (await next(/count$/)).answer({ count: 0 });
    (await next(/depot/)).answer();
    assert.equal((await syncing).sent, 1);
  });

  test("is shortened by the wait, unless the server refuses that", async (t) => {
    const { outbox, next, clocks } = await setUp(t);
    await outbox.submit("depot", "1", { ttlSeconds: 600 });
    await clocks.pass(400_000);
    const syncing = outbox.sync();
    const shortened = await next();
    shortened.refuse(400, "VALIDATION_FAILED");
    const whole = await next();
    whole.answer();
    assert.deepEqual([shortened.json.ttlSeconds, whole.json.ttlSeconds, (await syncing).sent], [200, 600, 1]);
  });

  test("of a received envelope is not ended by the clock of the device or of a proxy", async (t) => {
    const { device, next, clocks } = await setUp(t);
    await clocks.setDeviceError(DAY);
    device.receive(() => {});
    const envelope = job(1, expiringIn(60_000));
    const withWrongDate = (request) => (request.response.setHeader("Date", new Date().toUTCString()), request);
    withWrongDate(await next()).stream(event(envelope));
    withWrongDate(await next(/after=0$/)).answer({ envelopes: [envelope] });
    assert.deepEqual(idsIn(await next()), ["1"]);
  });
});
