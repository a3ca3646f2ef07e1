// The handheld of a driver. "deliver" stores a report and needs no network. "sync" sends reports and fetches jobs.
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { FileStore } from "../../client/js/file-store.mjs";
import { Outbox } from "../../client/js/outbox.mjs";
import { Device } from "../../client/js/restante-device.mjs";

const { BASE, DEVICE, TOKEN, DATA } = process.env;
if (!BASE || !DEVICE || !TOKEN || !DATA) throw new Error("Set the variables BASE, DEVICE, TOKEN and DATA.");
const directory = join(DATA, DEVICE);
const device = new Device({ baseUrl: BASE, domain: "main", name: DEVICE, token: TOKEN });
const outbox = new Outbox(device, new FileStore(join(directory, "outbox")));

/**
 * Overwrites the stored job, so a redelivery or a skipped revision does no harm.
 *
 * @param {import("../../client/js/restante-device.mjs").Envelope} envelope
 */
async function store(envelope) {
  let job;
  try {
    job = JSON.parse(envelope.text());
  } catch {
    job = null;
  }
  if (!Number.isSafeInteger(job?.job)) {
    await device.discard(envelope, "UNSUPPORTED_CONTENT");
    return;
  }
  await mkdir(directory, { recursive: true });
  await writeFile(join(directory, `job-${job.job}.json`), envelope.body, { flush: true });
  console.log(`Job ${job.job}: ${job.cancelled ? "cancelled" : job.address}`);
}

const [command, id, receipt, ...rest] = process.argv.slice(2);
if (command === "deliver" && /^\d{1,9}$/.test(id) && receipt && rest.length === 0) {
  await outbox.submit("reports", JSON.stringify({ job: Number(id), receipt }), { contentType: "application/json" });
} else if (command === "sync") {
  const { sent, waiting, failures, done } = await outbox.sync(store);
  console.log(`${sent} sent, ${waiting} waiting`);
  for (const failure of failures) console.error(`${failure.code}: ${failure.detail}`);
  for (const { rejection, text } of await outbox.list()) {
    if (rejection) console.error(`Rejected with ${rejection.code}: ${text()}`);
  }
  process.exitCode = done ? 0 : 1;
} else {
  console.error('Usage: node device.mjs sync | deliver JOB "RECEIPT"');
  process.exitCode = 2;
}
device.close();
