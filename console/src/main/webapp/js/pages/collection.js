import { COLLECTION_FIELDS } from "../actions/kinds.js";
import { protect } from "../actions/protection.js";
import { callOf, deleteResource, editResource, ifRevision } from "../actions/resources.js";
import { inDomain, parameter } from "../address.js";
import { ResourceAccess } from "../components/access.js";
import { ResourceAudit } from "../components/audit-table.js";
import { Content } from "../components/content.js";
import { Facts } from "../components/facts.js";
import { Filters } from "../components/filters.js";
import { Fullness } from "../components/fullness.js";
import { Inconsistent } from "../components/inconsistent.js";
import { Loaded } from "../components/loaded.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { Settings } from "../components/settings.js";
import { actionColumn, numberColumn, textColumn, timeColumn } from "../components/table.js";
import { useData } from "../data.js";
import { counted, numberText, sizeText } from "../format.js";
import { fill, html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @param {{name: string}} props */
export function CollectionPage({ name }) {
  const resource = `collections/${name}`;
  const state = useData(inDomain(`collections/${encodeURIComponent(name)}`));
  const records = state.data?.recordCount;
  const actions = state.data && [
    editResource(resource, state.data, COLLECTION_FIELDS),
    protect(resource, state.data),
    deleteResource(resource, "record:manage", state.data, records > 0 && counted(records, T.recordNoun)),
  ];
  return html`
    <${Page} title=${name} above=${[[T.collections, "collections"]]} actions=${actions}>
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ collection) => html`
          ${collection.inconsistent && html`<${Inconsistent} resource=${resource} />`}
          <${Facts}
            large
            of=${[
              [T.records, numberText(collection.recordCount)],
              [T.size, sizeText(collection.recordBytes)],
              [T.quotaUsedText, html`<${Fullness} percent=${collection.fullPercent} />`],
            ]}
          />
          ${may("record:read", resource) && html`<${Records} resource=${resource} />`}
          <${ResourceAccess} resource=${resource} />
          <${Settings} of=${collection} fields=${COLLECTION_FIELDS} />
          <${ResourceAudit} resource=${resource} />
        `}
      <//>
    <//>
  `;
}

/** @param {{resource: string}} props */
function Records({ resource }) {
  /** @param {Item} record */
  const pathOf = ({ key }) => `${resource}/records/${encodeURIComponent(key)}`;
  /** @type {Column[]} */
  const columns = [
    textColumn(T.key, "key"),
    numberColumn(T.revision, "revision"),
    timeColumn(T.changed, "updatedAt"),
    timeColumn(T.expires, "expiresAt"),
    {
      label: T.value,
      style: "wide",
      cell: (record) => html`<${Content} path=${inDomain(pathOf(record))} field="value" revision=${record.revision} />`,
    },
    actionColumn((record) => [
      may("record:write", resource) && {
        label: T.delete,
        title: fill(T.deleteRecord, { key: record.key }),
        ifProtected: () => [resource, "protected:write"],
        danger: true,
        describe: () => fill(T.deleteRecordMeans, { revision: record.revision }),
        call: () => ifRevision(callOf("DELETE", pathOf(record)), record.revision),
      },
    ]),
  ];
  return html`
    <${Panel} title=${T.records}>
      <${Filters} fields=${[{ name: "prefix", label: T.keyStartsWith }]} />
      <${PagedTable}
        label=${T.records}
        path=${inDomain(`${resource}/records`, { prefix: parameter("prefix") })}
        field="records"
        columns=${columns}
        keyOf=${(/** @type {Item} */ record) => record.key}
        empty=${T.noSuchRecords}
      />
    <//>
  `;
}
