// A device that prints the id of each envelope that its handler gets. PointInTimeIT runs this program with the base
// URL, the domain and the name of the device.
import { Device } from "../../../client/js/restante-device.mjs";

const [baseUrl, domain, name] = process.argv.slice(2);
const times = { firstBackoffMillis: 100, maxBackoffMillis: 500 };
const device = new Device({ baseUrl, domain, name, token: process.env.TOKEN, times, onRetry: () => {} });
await device.receive(({ messageId }) => console.log(messageId));
