import { inDomain, parameter } from "../address.js";
import { html } from "../html.js";
import { T } from "../text.js";
import { Filters, filterValues } from "./filters.js";
import { anyOf } from "./input.js";
import { Link } from "./links.js";
import { Page } from "./page.js";
import { PagedTable } from "./paged-table.js";
/** @import { Column } from "./table.js" */
/** @import { Action, Field, Item, View } from "../types.js" */

/**
 * The page that lists the resources of one kind.
 *
 * @param {{title: string, kind: string, nameOf: (item: Item) => string, noun: string[], states?: string[],
 *     columns: Column[], create?: Action | false, empty: string, sorts?: boolean, note?: string,
 *     field?: string, linksTo?: string, children?: View}} props `kind` is the path of the list. By default, it is also
 *     the field of its items, and the path to which their names link
 */
export function ResourceList({
  title,
  kind,
  field = kind,
  linksTo = kind,
  nameOf,
  noun,
  states,
  columns,
  create,
  empty,
  sorts = true,
  note,
  children,
}) {
  /** @type {Field[]} */
  const filters = [{ name: "prefix", label: T.nameStartsWith }];
  if (states) filters.push({ name: "state", label: T.state, choices: anyOf(states) });
  const values = filterValues(filters);
  /** @type {Column} */
  const name = {
    label: T.name,
    style: "wide",
    sort: sorts ? "name" : undefined,
    cell: (item) => html`<${Link} to=${`${linksTo}/${nameOf(item)}`} text=${nameOf(item)} />`,
  };
  return html`
    <${Page} title=${title} actions=${[create]}>
      ${children}
      <div class="panel">
        <${Filters} fields=${filters} />
        <${PagedTable}
          label=${title}
          path=${inDomain(kind, { ...values, sort: sorts ? parameter("sort") : undefined })}
          field=${field}
          noun=${noun}
          keyOf=${nameOf}
          columns=${[name, ...columns]}
          empty=${Object.values(values).some(Boolean) ? T.nothingMatches : empty}
        />
      </div>
      ${note && html`<p class="small muted">${note}</p>`}
    <//>
  `;
}
