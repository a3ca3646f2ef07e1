// A handheld with its outbox in the directory OUTBOX. HandheldIT, SlowLinkIT and outbox.test.mjs run and kill it. Its
// first argument is "run", "sync" or "sync-all", and the others are reports for the mailbox "depot".
import { FileStore } from "../file-store.mjs";
import { Outbox } from "../outbox.mjs";
import { Device } from "../restante-device.mjs";

const { BASE: baseUrl, DOMAIN: domain, TOKEN: token, OUTBOX: directory } = process.env;
const [mode, ...reports] = process.argv.slice(2);
const device = new Device({ baseUrl, domain, name: "handheld", token, onRetry: () => {} });
const outbox = new Outbox(device, new FileStore(directory));

async function handle(job) {
  if (job.text()) await outbox.submit("depot", `Done: ${job.text()}`);
  else console.log(`${job.messageId}: ${(await device.discard(job, "UNSUPPORTED_CONTENT")).status}`);
}

if (mode === "run") outbox.run();
for (const report of reports) {
  await outbox.submit("depot", report);
  console.log(`Stored ${report.slice(0, 20)}`);
}
if (mode === "sync") {
  const { sent, waiting } = await outbox.sync(handle);
  console.log(`${sent} sent, ${waiting} waiting`);
}
for (let done = mode !== "sync-all"; !done; ) {
  const result = await outbox.sync(handle);
  console.log(`${result.sent} sent, ${result.received} received, failures: ${result.failures.join()}`);
  done = result.done;
}
