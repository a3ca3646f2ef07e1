import { NONE, timeText } from "../format.js";
import { html } from "../html.js";

/**
 * A local time, with UTC beside it if that differs.
 *
 * @param {{of?: string | number}} props
 */
export function Time({ of }) {
  if (of === undefined) return NONE;
  const time = new Date(of);
  const iso = time.toISOString();
  const utc = time.getTimezoneOffset() === 0 ? "UTC" : `(${iso.slice(11, 16)} UTC)`;
  return html`<time datetime=${iso} title=${iso}
    ><span>${timeText(time)}</span>${time.getTimezoneOffset() === 0 ? "\u00a0" : " "}<small>${utc}</small></time
  >`;
}
