import { inDomain } from "../address.js";
import { SLOWLY, useData } from "../data.js";
import { numberText } from "../format.js";
import { html } from "../html.js";
import { T } from "../text.js";
import { Facts } from "./facts.js";
import { Panel } from "./panel.js";
import { Table, textColumn } from "./table.js";
import { Time } from "./time.js";
/** @import { Item } from "../types.js" */

const COLUMNS = [
  { label: T.kind, cell: (/** @type {Item} */ consumer) => (consumer.kind === "BEAN" ? T.beanKind : T.linkKind) },
  textColumn(T.name, "name"),
  textColumn(T.node, "node"),
  textColumn(T.lastError, "error"),
];

/**
 * Who receives from a queue or a group.
 *
 * @param {{resource: string}} props
 */
export function Consumers({ resource }) {
  const use = useData(inDomain(`${resource}/consumers`), { every: SLOWLY, ofPage: false }).data;
  return (
    use &&
    html`
      <${Panel} title=${T.consumers}>
        <${Facts}
          of=${[
            [T.lastReceive, html`<${Time} of=${use.lastReceiveAt} />`],
            [T.waitingReceives, numberText(use.waitingReceives)],
          ]}
        />
        ${
          use.consumers.length > 0 &&
          html`<${Table}
            label=${T.consumers}
            rows=${use.consumers}
            keyOf=${(/** @type {Item} */ consumer) => use.consumers.indexOf(consumer)}
            columns=${COLUMNS}
          />`
        }
      <//>
    `
  );
}
