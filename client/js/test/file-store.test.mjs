import assert from "node:assert/strict";
import { mkdtemp, open, readdir, rm, stat, truncate, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, test } from "node:test";
import { formatEntry, parseEntry } from "../file-format.mjs";
import { FileStore } from "../file-store.mjs";

const LIMITS = { maxSubmits: 5, maxBytes: 100 };
const entry = (id, body = "") => ({ id, device: "d", mailbox: "m", request: { messageId: id, body }, bytes: 10 });
const idsIn = async (store) => (await store.list()).map(({ id }) => id);

async function setUp(t) {
  const parent = await mkdtemp(join(tmpdir(), "store-"));
  t.after(() => rm(parent, { recursive: true }));
  const directory = join(parent, "new", "outbox");
  const handle = await open(parent);
  await handle.close();
  return { directory, store: new FileStore(directory), FileHandle: Object.getPrototypeOf(handle) };
}

describe("the format of a file", () => {
  const seed = Number(process.env.SEED ?? 73);

  test(`yields the entry that was written, or none, with SEED=${seed}`, () => {
    let state = seed;
    const random = () => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
    const below = (limit) => Math.floor(random() * limit);
    const characters = ["a", "\n", "\r", '"', "\\", "\0", "ü", "📮", "\ud800", "\u2028", "\ufeff", " "];
    const text = () => Array.from({ length: below(60) }, () => characters[below(characters.length)]).join("");
    const noise = (length) => Buffer.from(Array.from({ length }, () => below(256)));
    for (let run = 0; run < 1_000; run++) {
      const written = entry(text(), text());
      const content = Buffer.from(formatEntry(written));
      assert.deepEqual(parseEntry(content), written);
      const at = below(content.length);
      const [head, tail] = [content.subarray(0, at), content.subarray(at + 1)];
      const damages = {
        torn: [head],
        "torn and filled with zeros": [head, Buffer.alloc(content.length - at)],
        "a flipped bit": [head, Buffer.of(content[at] ^ (1 << below(8))), tail],
        "a missing byte": [head, tail],
        "a longer file": [content, noise(1 + below(9))],
        noise: [noise(below(200))],
      };
      for (const [damage, parts] of Object.entries(damages)) {
        assert.equal(parseEntry(Buffer.concat(parts)), undefined, `${damage} at ${at} in run ${run}`);
      }
    }
  });

  test("stays readable", () => {
    const header = "restante-outbox 1 5811967f540d300d249ab30ae681359a7815fdb5d3dc71a94be1d491006a6b27";
    assert.deepEqual(parseEntry(Buffer.from(`${header}\n{"id":"1"}`)), { id: "1" });
  });
});

describe("the file store", { timeout: 120_000 }, () => {
  test("syncs a file before it is visible, and the directory before it confirms", async (t) => {
    const { directory, store, FileHandle } = await setUp(t);
    await store.list();
    const syncs = [];
    const { sync } = FileHandle;
    t.mock.method(FileHandle, "sync", async function () {
      await sync.call(this);
      const status = await this.stat();
      syncs.push([status.isFile() ? status.size : "directory", (await readdir(directory)).length - 1]);
    });
    const { key } = await store.add(entry("1"), LIMITS);
    assert.deepEqual(syncs, [[formatEntry(entry("1")).length, 0], ["directory", 1]]);
    assert.equal((await stat(join(directory, key))).mode & 0o777, 0o600);
  });

  test("leaves nothing of a write that fails in the middle", async (t) => {
    const { directory, store, FileHandle } = await setUp(t);
    async function tear(content) {
      await this.write(content.subarray(0, 20));
      throw new Error("no space left");
    }
    t.mock.method(FileHandle, "writeFile", tear, { times: 1 });
    await assert.rejects(store.add(entry("1"), LIMITS), /no space left/);
    await store.add(entry("2"), LIMITS);
    assert.deepEqual([await idsIn(store), await readdir(join(directory, "unfinished"))], [["2"], []]);
  });

  test("ignores foreign files and the torn file of a crash, and frees its room", async (t) => {
    const { directory, store } = await setUp(t);
    await store.add(entry("1"), LIMITS);
    const torn = join(directory, "unfinished", `new-90-${crypto.randomUUID()}`);
    await writeFile(torn, formatEntry(entry("torn")).subarray(0, 90));
    await writeFile(join(directory, ".DS_Store"), "");
    assert.equal(await store.add(entry("2"), LIMITS), undefined, "Its writer may still run.");
    await utimes(torn, 0, 0);
    await store.add(entry("2"), LIMITS);
    assert.deepEqual([await idsIn(store), await readdir(join(directory, "unfinished"))], [["1", "2"], []]);
  });

  test("shows a damaged file as rejected, and keeps the others", async (t) => {
    const { directory, store } = await setUp(t);
    const [, { key }] = await Promise.all(["1", "2", "3"].map((id) => store.add(entry(id), LIMITS)));
    await truncate(join(directory, key), 100);
    const codes = (await new FileStore(directory).list()).map(({ rejection }) => rejection?.code);
    assert.deepEqual(codes, [undefined, "STORE_DAMAGED", undefined]);
    await store.delete(key);
    assert.deepEqual(await idsIn(store), ["1", "3"]);
  });

  test("holds its limit if several users write at once", async (t) => {
    const { directory, store } = await setUp(t);
    const write = async (name) => {
      const own = new FileStore(directory);
      return Promise.all([1, 2, 3, 4, 5].map((i) => own.add(entry(name + i), LIMITS)));
    };
    const confirmed = (await Promise.all(["a", "b", "c"].map(write))).flat().filter(Boolean);
    assert.ok(confirmed.length > 0 && confirmed.length <= LIMITS.maxSubmits, `${confirmed.length} were stored.`);
    assert.deepEqual((await idsIn(store)).sort(), confirmed.map(({ id }) => id).sort());
  });

  test("refuses a key that is none of its own", async (t) => {
    const { store } = await setUp(t);
    await assert.rejects(store.delete("../other"), /no key of this store/);
  });
});
