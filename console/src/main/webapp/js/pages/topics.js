import { TOPIC_FIELDS } from "../actions/kinds.js";
import { createResource } from "../actions/resources.js";
import { State, stateOf } from "../components/badge.js";
import { Fullness } from "../components/fullness.js";
import { ResourceList } from "../components/resource-list.js";
import { numberColumn } from "../components/table.js";
import { sizeText } from "../format.js";
import { html } from "../html.js";
import { maySome } from "../session.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @type {Column} the column of the quota that is used most */
export const FULL_COLUMN = {
  ...numberColumn(T.quotaUsedText, "fullPercent", { sorts: true }),
  cell: ({ fullPercent, whenFull }) => html`<${Fullness} percent=${fullPercent} whenFull=${whenFull} />`,
};

/** @type {Column[]} */
const COLUMNS = [
  { label: T.state, cell: (topic) => html`<${State} of=${stateOf(topic)} />` },
  numberColumn(T.events, "storedEvents", { sorts: true }),
  numberColumn(T.size, "storedBytes", { sorts: true, format: sizeText }),
  numberColumn(T.groups, "groups", { sorts: true }),
  FULL_COLUMN,
];

export function TopicsPage() {
  return html`
    <${ResourceList}
      title=${T.topics}
      kind="topics"
      nameOf=${(/** @type {Item} */ topic) => topic.topic}
      noun=${T.topicNoun}
      states=${["RUNNING", "PAUSED", "INCONSISTENT"]}
      columns=${COLUMNS}
      create=${maySome("topic:manage", "topics/") && createResource(T.createTopic, "topics", TOPIC_FIELDS)}
      empty=${T.noTopics}
    />
  `;
}
