import { sagaActions } from "../actions/sagas.js";
import { inDomain } from "../address.js";
import { State } from "../components/badge.js";
import { Content } from "../components/content.js";
import { Facts } from "../components/facts.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { Refusal } from "../components/refusal.js";
import { numberColumn, Table, textColumn, timeColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { useData } from "../data.js";
import { numberText } from "../format.js";
import { html } from "../html.js";
import { T } from "../text.js";
/** @import { Item } from "../types.js" */

/** @param {{name: string}} props */
export function SagaPage({ name }) {
  const path = inDomain(`sagas/${encodeURIComponent(name)}`);
  const state = useData(path);
  const columns = [
    numberColumn(T.number, "number"),
    { ...textColumn(T.step, "step"), style: "wide" },
    timeColumn(T.recorded, "recordedAt"),
  ];
  return html`
    <${Page}
      title=${name}
      above=${[[T.sagas, "sagas"]]}
      badges=${state.data && html`<${State} of=${state.data.state} />`}
      actions=${state.data && sagaActions(state.data)}
    >
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ { refusal, deadline, ...saga }) => html`
          ${refusal && html`<${Notice} tone="bad" title=${T.cannotSend}><${Refusal} of=${refusal} /><//>`}
          ${saga.state === "TIMED_OUT" && html`<${Notice} title=${T.itsDeadlineHasPassed}>${T.timedOutMeans}<//>`}
          <${Panel} title=${T.saga}>
            <${Facts}
              of=${[
                [T.changed, html`<${Time} of=${saga.changedAt} />`],
                [T.revision, numberText(saga.revision)],
                [T.deadline, html`<${Time} of=${deadline?.at} />`],
                [T.atTheDeadline, deadline && (deadline.cancel ? T.itIsCancelled : T.itTimesOut)],
              ]}
            />
          <//>
          <${Panel} title=${T.steps}>
            <${Table}
              label=${T.steps}
              rows=${saga.steps}
              keyOf=${(/** @type {Item} */ step) => step.number}
              columns=${columns}
              empty=${T.noSteps}
            />
          <//>
          <${Panel} title=${T.data}><${Content} path=${path} field="data" revision=${saga.revision} /><//>
        `}
      <//>
    <//>
  `;
}
