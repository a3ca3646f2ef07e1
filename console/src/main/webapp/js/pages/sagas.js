import { sagaActions } from "../actions/sagas.js";
import { inDomain, pageLink } from "../address.js";
import { State, stateText } from "../components/badge.js";
import { Facts } from "../components/facts.js";
import { Refusal } from "../components/refusal.js";
import { ResourceList } from "../components/resource-list.js";
import { actionColumn, numberColumn, timeColumn } from "../components/table.js";
import { useData } from "../data.js";
import { NONE, numberText } from "../format.js";
import { html } from "../html.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

export const SAGAS = T.sagaNoun;

/** @type {Column[]} */
const COLUMNS = [
  { label: T.state, cell: (saga) => html`<${State} of=${saga.state} />` },
  { label: T.refusal, cell: (saga) => (saga.refusal ? html`<${Refusal} of=${saga.refusal} />` : NONE) },
  timeColumn(T.changed, "changedAt"),
  numberColumn(T.revision, "revision"),
  actionColumn(sagaActions),
];

export function SagasPage() {
  return html`
    <${ResourceList}
      title=${T.sagas}
      kind="sagas"
      nameOf=${(/** @type {Item} */ saga) => saga.saga}
      noun=${SAGAS}
      states=${["RUNNING", "TIMED_OUT", "COMPLETED", "CANCELLED"]}
      columns=${COLUMNS}
      sorts=${false}
      empty=${T.noSagas}
    >
      <${Facts}
        large
        of=${["RUNNING", "TIMED_OUT"].map((state) => [stateText(state), html`<${SagaCount} state=${state} />`])}
      />
    <//>
  `;
}

/** @param {{state: string}} props */
function SagaCount({ state }) {
  const total = useData(inDomain("sagas", { state, limit: 1 })).data?.total;
  return html`<a href=${pageLink("sagas", { state })}>${numberText(total)}</a>`;
}
