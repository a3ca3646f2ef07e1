import { useEffect } from "preact/hooks";
import { address, go, linkWith } from "../address.js";
import { withQuery } from "../api.js";
import { useData } from "../data.js";
import { counted } from "../format.js";
import { html } from "../html.js";
import { T } from "../text.js";
import { Loaded } from "./loaded.js";
import { Pager } from "./pager.js";
import { Table } from "./table.js";
/** @import { Column } from "./table.js" */
/** @import { Item, View } from "../types.js" */

/**
 * A list of the API, page by page. The address has the cursors up to the present page.
 *
 * @param {{label: string, path: string | undefined, field: string, columns: Column[], keyOf: (item: Item) => string,
 *     empty: View, noun?: string[], cursor?: string, limit?: number, every?: number, above?: (page: Item) => View,
 *     wanted?: (item: Item) => boolean}} props `field` has the items, `noun` counts them, `cursor` names the parameter
 *     of the page, and `wanted` is a filter that the API lacks
 */
export function PagedTable(props) {
  const { path, field, noun, cursor = "cursor", limit = 50, every, above, empty, wanted, ...table } = props;
  const cursors = address.use().query.getAll(cursor);
  const state = useData(path && withQuery(path, { limit, cursor: cursors.at(-1) }), { every });
  /** @param {string[]} others */
  const linkTo = (others) => linkWith(cursor, others, true);
  const lost = state.problem?.code?.startsWith("CURSOR_");
  useEffect(() => {
    if (lost) go(linkTo([]), true);
  }, [lost]);
  return html`
    <${Loaded} state=${lost ? {} : state}>
      ${(/** @type {Item} */ page) => html`
        ${above?.(page)}
        <${Table}
          ...${table}
          rows=${wanted ? page[field].filter(wanted) : page[field]}
          empty=${page.hasMore ? T.nothingSoFar : empty}
        />
        <${Pager}
          page=${cursors.length}
          note=${noun && page.total > 0 && counted(page.total, noun)}
          previous=${cursors.length > 0 && (() => go(linkTo(cursors.slice(0, -1))))}
          next=${page.hasMore && (() => state.outdated || go(linkTo([...cursors, page.nextCursor])))}
        />
      `}
    <//>
  `;
}
