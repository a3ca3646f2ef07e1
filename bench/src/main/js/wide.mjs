// Runs one case of the form wide with the JavaScript client.
import process from "node:process";

import { FileStore } from "../../../../client/js/file-store.mjs";
import { Outbox } from "../../../../client/js/outbox.mjs";
import { Device } from "../../../../client/js/restante-device.mjs";

const [operation = "", domain = "", count = "", body = "", directory = ""] = process.argv.slice(2);
const size = Number(count);
const { RESTANTE_URL: baseUrl = "", RESTANTE_TOKEN: token = "" } = process.env;
const device = new Device({ baseUrl, domain, name: "m", token });

if (operation === "submit") {
  for (let i = 0; i < size; i++) await device.submit("m", body);
} else if (operation === "outbox") {
  const outbox = new Outbox(device, new FileStore(directory), { maxSubmits: size, maxBytes: 2 ** 40 });
  for (let i = 0; i < size; i++) await outbox.submit("m", body);
  const { sent } = await outbox.sync(undefined, { limitMillis: 3_600_000 });
  if (sent !== size) throw new Error(`The outbox has sent ${sent} of ${size} envelopes.`);
} else {
  let received = 0;
  await device.receive(() => {
    if (++received === size) device.close();
  });
}
device.close();
