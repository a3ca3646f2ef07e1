import { parameter } from "../address.js";
import { withQuery } from "../api.js";
import { SLOWLY, useData } from "../data.js";
import { durationText, numberText, secondsAgo } from "../format.js";
import { html } from "../html.js";
import { T } from "../text.js";
import { Chart } from "./chart.js";
import { Disclosure } from "./disclosure.js";
import { Filters } from "./filters.js";
import { Loaded } from "./loaded.js";
import { Panel } from "./panel.js";
import { numberColumn, Table, timeColumn } from "./table.js";
/** @import { Item } from "../types.js" */

/** @type {[string, string][]} the seconds of each range. The first one is the default */
const RANGES = [
  ["", T.threeHours],
  [String(3 * 86_400), T.threeDays],
  [String(30 * 86_400), T.thirtyDays],
];

/**
 * @typedef {object} Line
 * @property {string} field the field of the samples
 * @property {string} label
 * @property {number} color the number of a color of the stylesheet
 * @property {boolean} [rate] true if the field counts what happened in a step
 * @property {boolean} [seconds] true if the field is an age. It has the right axis
 */

/**
 * The history of a resource.
 *
 * @param {{path: string, charts: {title: string, lines: Line[]}[], title?: string, unused?: string}} props
 *     `unused` replaces the charts if nothing was sent, stored or removed
 */
export function Charts({ path, charts, title = T.history, unused }) {
  const range = RANGES.find(([seconds]) => seconds && seconds === parameter("range"))?.[0];
  const state = useData(withQuery(path, { from: range && secondsAgo(Number(range)) }), { every: SLOWLY / 2 });
  return html`
    <${Panel}
      title=${title}
      tools=${html`<${Filters} fields=${[{ name: "range", label: T.last, choices: RANGES }]} />`}
    >
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ samples) => {
          const used = charts.some(({ lines }) => lines.some(({ field }) => samples[field].some(Boolean)));
          const instead = samples.at.length < 2 ? T.noSamples : !used && unused;
          return instead
            ? html`<p class="empty">${instead}</p>`
            : html`<${Figures} samples=${samples} charts=${charts} />`;
        }}
      <//>
    <//>
  `;
}

/** @param {{samples: Item, charts: {title: string, lines: Line[]}[]}} props */
function Figures({ samples, charts }) {
  const lines = charts.flatMap((chart) => chart.lines);
  const minutes = samples.stepSeconds / 60;
  /** @type {Item[]} */
  const steps = samples.at.map((/** @type {string} */ at, /** @type {number} */ i) => ({
    at,
    ...Object.fromEntries(lines.map(({ field, rate }) => [field, samples[field][i] / (rate ? minutes : 1)])),
  }));
  const columns = lines.map(({ label, field, seconds }) =>
    numberColumn(label, field, { format: seconds ? durationText : numberText }),
  );
  return html`
    <div class="charts">${charts.map((chart) => html`<${Chart} key=${chart.title} ...${chart} steps=${steps} />`)}</div>
    <${Disclosure} label=${T.showTheFiguresAsATable}>
      <${Table}
        label=${T.figures}
        rows=${[...steps].reverse()}
        keyOf=${(/** @type {Item} */ step) => step.at}
        columns=${[timeColumn(T.until, "at"), ...columns]}
      />
    <//>
  `;
}
