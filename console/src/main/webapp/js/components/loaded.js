import { fill, html, rich } from "../html.js";
import { T } from "../text.js";
import { Notice } from "./notice.js";
import { Time } from "./time.js";
import { UserText } from "./user-text.js";
/** @import { Problem } from "../api.js" */
/** @import { Loading } from "../data.js" */
/** @import { Item, View } from "../types.js" */

/**
 * Shows data once they are loaded. If a request fails, the last good data stay below the problem.
 *
 * @param {{state: Loading, children: (data: Item) => View}} props
 */
export function Loaded({ state, children }) {
  const { data, problem, at } = state;
  return html`
    ${problem && html`<${ProblemNotice} problem=${problem} dataAt=${data && at} />`}
    ${data ? children(data) : !problem && html`<p class="empty loading">${T.loading}</p>`}
  `;
}

/** @param {{problem: Problem, dataAt?: number}} props */
export function ProblemNotice({ problem, dataAt }) {
  return html`
    <div role="alert">
      <${Notice} tone="bad" title=${problem.code === "REVISION_CONFLICT" && T.changedSince}>
        <p><${UserText} text=${problem.message} /></p>
        ${problem.requestId && html`<p class="small">${fill(T.requestId, { id: problem.requestId })}</p>`}
        ${dataAt && html`<p class="small">${rich(T.dataOf, { time: html`<${Time} of=${dataAt} />` })}</p>`}
      <//>
    </div>
  `;
}
