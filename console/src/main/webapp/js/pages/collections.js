import { COLLECTION_FIELDS } from "../actions/kinds.js";
import { createResource } from "../actions/resources.js";
import { State, stateOf } from "../components/badge.js";
import { ResourceList } from "../components/resource-list.js";
import { numberColumn } from "../components/table.js";
import { sizeText } from "../format.js";
import { html } from "../html.js";
import { maySome } from "../session.js";
import { T } from "../text.js";
import { FULL_COLUMN } from "./topics.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @type {Column[]} */
const COLUMNS = [
  { label: T.state, cell: (collection) => html`<${State} of=${stateOf(collection)} />` },
  numberColumn(T.records, "recordCount", { sorts: true }),
  numberColumn(T.size, "recordBytes", { sorts: true, format: sizeText }),
  FULL_COLUMN,
];

export function CollectionsPage() {
  return html`
    <${ResourceList}
      title=${T.collections}
      kind="collections"
      nameOf=${(/** @type {Item} */ collection) => collection.collection}
      noun=${T.collectionNoun}
      states=${["RUNNING", "INCONSISTENT"]}
      columns=${COLUMNS}
      create=${maySome("record:manage", "collections/") && createResource(T.createCollection, "collections", COLLECTION_FIELDS)}
      empty=${T.noCollections}
    />
  `;
}
