import { useState } from "preact/hooks";
import { linkWith, parameter } from "../address.js";
import { numberText } from "../format.js";
import { html } from "../html.js";
import { T } from "../text.js";
import { Actions } from "./actions.js";
import { Pager } from "./pager.js";
import { Time } from "./time.js";
import { UserText } from "./user-text.js";
/** @import { Action, Item, View } from "../types.js" */

const MAX_ROWS = 100;

/**
 * @typedef {object} Column
 * @property {string} label
 * @property {(item: Item) => View} cell
 * @property {"number" | "buttons" | "wide"} [style]
 * @property {string} [sort] the value of `sort` in the API
 */

/**
 * A table. It shows at most 100 rows at a time.
 *
 * @param {{label: string, columns: Column[], rows: Item[], keyOf: (item: Item) => string, empty?: View}} props the key
 *     keeps a row, and the focus in it, across a refresh
 */
export function Table({ label, columns, rows, keyOf, empty }) {
  const [wanted, setPage] = useState(0);
  const pages = Math.ceil(rows.length / MAX_ROWS);
  const page = Math.min(wanted, pages - 1);
  if (rows.length === 0) return html`<p class="empty">${empty}</p>`;
  return html`
    <div class="scroll" tabindex="0" role="group" aria-label=${label}>
      <table>
        <thead>
          <tr>
            ${columns.map((column) => html`<${Heading} column=${column} />`)}
          </tr>
        </thead>
        <tbody>
          ${rows.slice(page * MAX_ROWS, (page + 1) * MAX_ROWS).map(
            (row) =>
              html`<tr key=${keyOf(row)}>
                ${columns.map((column) => html`<td class=${column.style} data-label=${column.label}>${column.cell(row)}</td>`)}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
    <${Pager}
      page=${page}
      previous=${page > 0 && (() => setPage(page - 1))}
      next=${page < pages - 1 && (() => setPage(page + 1))}
    />
  `;
}

/** @param {{column: Column}} props */
function Heading({ column: { label, style, sort } }) {
  if (style === "buttons") return html`<th scope="col"><span class="hidden">${label}</span></th>`;
  const direction = sort === "name" ? "ascending" : "descending";
  return html`
    <th scope="col" class=${style} aria-sort=${sort && sort === (parameter("sort") ?? "name") ? direction : undefined}>
      ${sort ? html`<a href=${linkWith("sort", sort === "name" ? [] : [sort])}>${label}</a>` : label}
    </th>
  `;
}

/**
 * Returns a column of a number.
 *
 * @param {string} label
 * @param {string} field
 * @param {{sorts?: boolean, format?: (value: any) => View}} [options]
 * @returns {Column}
 */
export function numberColumn(label, field, { sorts = false, format = quietZero } = {}) {
  return { label, style: "number", sort: sorts ? field : undefined, cell: (item) => format(item[field]) };
}

/**
 * Returns a column of a time.
 *
 * @param {string} label
 * @param {string} field
 * @returns {Column}
 */
export function timeColumn(label, field) {
  return { label, cell: (item) => html`<${Time} of=${item[field]} />` };
}

/**
 * Returns a column of a user's text.
 *
 * @param {string} label
 * @param {string} field
 * @returns {Column}
 */
export function textColumn(label, field) {
  return { label, cell: (item) => html`<${UserText} text=${item[field]} />` };
}

/**
 * Returns the column with the actions of each row.
 *
 * @param {(item: Item) => (Action | false | undefined)[]} actions
 * @returns {Column}
 */
export function actionColumn(actions) {
  return { label: T.actions, style: "buttons", cell: (item) => html`<${Actions} of=${actions(item)} small />` };
}

/** @param {number | undefined} value */
function quietZero(value) {
  return value ? numberText(value) : html`<span class="muted">${numberText(value)}</span>`;
}
