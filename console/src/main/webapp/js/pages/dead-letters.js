import { inDomain, linkWith, parameter } from "../address.js";
import { DeadOutboxEvents } from "../components/dead-outbox-events.js";
import { Filters, filterValues } from "../components/filters.js";
import { Loaded } from "../components/loaded.js";
import { Page } from "../components/page.js";
import { ReasonTable } from "../components/reason-table.js";
import { SLOWLY, useData } from "../data.js";
import { numberText, secondsAgo, sumOf } from "../format.js";
import { html } from "../html.js";
import { isAdministrator, maySome } from "../session.js";
import { T } from "../text.js";
/** @import { Field, Item, View } from "../types.js" */

/** @type {[string, string, string][]} the list of each kind, its label, and the capability to read its dead letters */
const KINDS = [
  ["queues", T.queues, "deadletter:read"],
  ["topics", T.consumerGroups, "deadletter:read"],
  ["inbox", T.inbox, "inbox:operate"],
];

/** @type {Field[]} */
const FILTERS = [
  { name: "reason", label: T.reason },
  {
    name: "within",
    label: T.sentWithin,
    choices: [
      ["", T.anyTime],
      ["3600", T.oneHour],
      ["86400", T.oneDay],
      ["604800", T.oneWeek],
    ],
  },
];

/** Returns the kinds whose dead letters the operator may read. */
export function deadLetterKinds() {
  return KINDS.filter(([list, , capability]) => maySome(capability, `${list}/`));
}

export function DeadLettersPage() {
  const kinds = deadLetterKinds();
  const outbox = useData(isAdministrator() && "/admin/outbox?includeDone=false", { every: SLOWLY / 2 });
  const shown = parameter("of") ?? kinds[0]?.[0] ?? "queues";
  const { reason, within } = filterValues(FILTERS);
  const known = useData(shown !== "outbox" && inDomain("dead-letters", { of: `${shown}/*` }), {
    every: SLOWLY,
    ofPage: false,
  });
  const suggestions = [...new Set(known.data?.deadLetters.flatMap((/** @type {Item} */ row) => row.reason ?? []))];
  /** @type {(name: string, label: string, count: View) => View} */
  const tab = (name, label, count) =>
    html`<a key=${name} href=${linkWith("of", [name])} aria-current=${name === shown ? "true" : undefined}
      >${label}${count}</a
    >`;
  return html`
    <${Page} title=${T.deadLetters}>
      <div class="panel">
        <nav class="tabs" aria-label=${T.kindsOfDeadLetters}>
          ${kinds.map(([list, label]) => tab(list, label, html`<${KindCount} list=${list} />`))}
          ${outbox.data && tab("outbox", T.outbox, html`<b>${numberText(outbox.data.dead.length)}</b>`)}
        </nav>
        ${
          shown === "outbox"
            ? html`<${Loaded} state=${outbox}
                >${(/** @type {Item} */ { dead }) => html`<${DeadOutboxEvents} events=${dead} />`}<//
              >`
            : html`
                <${Filters} fields=${[{ ...FILTERS[0], suggestions }, FILTERS[1]]} />
                <${ReasonTable}
                  key=${shown}
                  of=${`${shown}/*`}
                  query=${{ reason, since: Number(within) > 0 ? secondsAgo(Number(within)) : undefined }}
                />
              `
        }
      </div>
    <//>
  `;
}

/**
 * The sum of the first page of a kind.
 *
 * @param {{list: string}} props
 */
function KindCount({ list }) {
  const page = useData(inDomain("dead-letters", { of: `${list}/*` }), { every: SLOWLY / 2, ofPage: false }).data;
  if (!page) return null;
  const more = page.hasMore || page.deadLetters.some((/** @type {Item} */ row) => row.partial);
  return html`<b>${numberText(sumOf(page.deadLetters, "count"))}${more && "+"}</b>`;
}
