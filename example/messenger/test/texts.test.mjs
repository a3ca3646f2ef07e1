import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, test } from "node:test";
import { FileStore } from "../../../client/js/file-store.mjs";
import { IndexedDbStore } from "../../../client/js/indexeddb-store.mjs";
import { Device } from "../../../client/js/restante-device.mjs";
import { startMock } from "../../../client/js/test/mock.mjs";
import * as store from "../public/store.mjs";
import { Texts } from "../public/texts.mjs";

const account = { name: "ann", principalId: "p", token: "t" };

/** Runs the texts of one tab, with files in place of IndexedDB. MessengerIT has them in a browser. */
async function setUp(t) {
  const { baseUrl, next } = await startMock(t);
  const directory = await mkdtemp(join(tmpdir(), "messenger-"));
  const files = new FileStore(directory);
  for (const method of ["add", "list", "get", "reject", "delete", "watch"]) {
    t.mock.method(IndexedDbStore.prototype, method, (...all) => files[method](...all));
  }
  const value = Object.create({
    getItem: (key) => value[key] ?? null,
    setItem: (key, json) => (value[key] = json),
    removeItem: (key) => delete value[key],
  });
  Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
  const device = new Device({ baseUrl, domain: "messenger", name: "ann", token: "t" });
  let changed = () => {};
  const texts = new Texts(device, account, () => changed());
  const running = texts.run();
  t.after(async () => {
    device.close();
    await running;
    await rm(directory, { recursive: true, maxRetries: 5 });
  });
  async function settled() {
    while (texts.messages().some(({ state }) => state === "sending")) await new Promise((wake) => (changed = wake));
    return texts.messages().map(({ text, state }) => `${text} ${state}`);
  }
  return { texts, next, settled };
}

describe("the texts of a tab", { timeout: 60_000 }, () => {
  test("a failed text keeps its place", async (t) => {
    const { texts, next, settled } = await setUp(t);
    for (const text of ["1", "2", "3"]) {
      await texts.send("ben", text);
      const request = await next();
      if (text === "2") request.refuse(404, "NOT_FOUND");
      else request.answer();
      await settled();
    }
    assert.deepEqual(await settled(), ["1 sent", "2 failed", "3 sent"]);
  });

  test("the text that a closed tab has left is sent", async (t) => {
    const { texts, next, settled } = await setUp(t);
    const at = new Date().toISOString();
    store.saveMessage(account, { messageId: "m", peer: "ben", text: "1", at, state: "sending" });

    await texts.adopt();

    (await next()).answer();
    assert.deepEqual(await settled(), ["1 sent"]);
  });
});
