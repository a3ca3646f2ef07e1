import { checkAndRepair } from "../actions/resources.js";
import { html } from "../html.js";
import { T } from "../text.js";
import { Notice } from "./notice.js";

/**
 * Says that the counters of a resource do not match its rows.
 *
 * @param {{resource: string}} props
 */
export function Inconsistent({ resource }) {
  return html`
    <${Notice} tone="bad" title=${T.countersAreInconsistent} actions=${checkAndRepair(resource)}>
      ${T.inconsistentMeans}
    <//>
  `;
}
