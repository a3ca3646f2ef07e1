import { curl } from "../api.js";
import { html } from "../html.js";
import { T } from "../text.js";
/** @import { Call } from "../types.js" */

/** @param {{calls: Call[]}} props */
export function Curl({ calls }) {
  return html`<pre class="code" tabindex="0" role="group" aria-label=${T.curlCommand}>
${calls.map(curl).join("\n\n")}</pre>`;
}
