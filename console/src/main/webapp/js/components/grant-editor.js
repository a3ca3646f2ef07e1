import { address } from "../address.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
import { Input } from "./input.js";
/** @import { Field, Item } from "../types.js" */

const CAPABILITIES = [
  "admin",
  ...["enqueue", "consume", "inspect", "read", "cancel", "manage"].map((verb) => `queue:${verb}`),
  ...["read", "redrive"].map((verb) => `deadletter:${verb}`),
  ...["publish", "read", "manage"].map((verb) => `topic:${verb}`),
  ...["consume", "manage"].map((verb) => `group:${verb}`),
  ...["submit", "receive", "inspect", "manage"].map((verb) => `mailbox:${verb}`),
  ...["enrol", "bind", "erase"].map((verb) => `device:${verb}`),
  ...["read", "write", "manage"].map((verb) => `record:${verb}`),
  ...["read", "write"].map((verb) => `protected:${verb}`),
  "schedule:manage",
  "saga:manage",
  "transfer:operate",
  "inbox:operate",
  "metrics:read",
];

/** @type {Field[]} */
const PARTS = [
  { name: "domain", label: T.domain, required: true },
  { name: "capability", label: T.capability, choices: CAPABILITIES.map((name) => [name, name]) },
  { name: "resource", label: T.resource, required: true },
];

/** @param {{grants: Item[], onChange: (grants: Item[]) => void}} props */
export function GrantEditor({ grants, onChange }) {
  /** @type {(place: number, name: string) => (value: string) => void} */
  const changing = (place, name) => (value) =>
    onChange(grants.map((grant, i) => (i === place ? { ...grant, [name]: value } : grant)));
  const added = { domain: address.value.domain, capability: "queue:inspect", resource: "queues/*" };
  return html`
    <div class="grants">
      ${grants.map(
        (grant, i) => html`
          <div role="group" aria-label=${fill(T.grantNumber, { number: i + 1 })}>
            ${PARTS.map((field) => html`<${Input} field=${field} value=${grant[field.name]} onChange=${changing(i, field.name)} />`)}
            <button type="button" onClick=${() => onChange(grants.filter((_, other) => other !== i))}>
              ${T.remove}
            </button>
          </div>
        `,
      )}
      <button type="button" onClick=${() => onChange([...grants, added])}>${T.addGrant}</button>
    </div>
  `;
}
