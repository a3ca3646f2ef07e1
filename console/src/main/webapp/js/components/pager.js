import { fill, html } from "../html.js";
import { T } from "../text.js";

/**
 * The buttons below a table. They keep the focus on the first and the last page, so they are not `disabled`.
 *
 * @param {{page: number, previous: (() => void) | false, next: (() => void) | false, note?: string}} props
 */
export function Pager({ page, previous, next, note }) {
  if (!previous && !next && !note) return null;
  return html`
    <div class="pager">
      <span class="muted">${note}</span>
      <span class="spacer"></span>
      ${
        (previous || next) &&
        html`
          <span class="muted">${fill(T.pageNumber, { number: page + 1 })}</span>
          <button class="small" aria-disabled=${!previous} onClick=${previous || undefined}>${T.previous}</button>
          <button class="small" aria-disabled=${!next} onClick=${next || undefined}>${T.next}</button>
        `
      }
    </div>
  `;
}
