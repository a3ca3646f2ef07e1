import uPlot from "uplot";
import { useEffect, useRef, useState } from "preact/hooks";
import { durationText, numberText, shortNumberText, timeText } from "../format.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
import { theme } from "../theme.js";
/** @import { Line } from "./charts.js" */
/** @import { Item } from "../types.js" */

const HEIGHT = 170;

/** The distances of ticks. The default also has 2.5, which no number of messages is. */
const WHOLE_STEPS = Array.from({ length: 16 }, (_, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();

/** Each line of a chart has its own pattern, so that color is not the only sign. The legend has the same ones. */
const DASHES = [undefined, [7, 4], [2, 3], [9, 3, 2, 3]];

/**
 * A chart. Its legend has the values of the last step, or of the step under the pointer.
 *
 * @param {{title: string, lines: Line[], steps: Item[]}} props
 */
export function Chart({ title, lines, steps }) {
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  const plot = useRef(/** @type {uPlot | undefined} */ (undefined));
  const [pointed, setPointed] = useState(/** @type {number | null | undefined} */ (null));
  const shownTheme = theme.use();
  /** @type {uPlot.AlignedData} */
  const data = [
    steps.map((step) => Date.parse(step.at) / 1_000),
    ...lines.map(({ field }) => steps.map((step) => step[field])),
  ];
  useEffect(() => {
    const element = /** @type {HTMLElement} */ (box.current);
    const chart = new uPlot(optionsOf(lines, element, setPointed), data, element);
    const resizing = new ResizeObserver(() => chart.setSize({ width: element.clientWidth, height: HEIGHT }));
    resizing.observe(element);
    plot.current = chart;
    return () => {
      resizing.disconnect();
      chart.destroy();
    };
  }, [shownTheme, data.length]);
  useEffect(() => plot.current?.setData(data), [JSON.stringify(data)]);
  const step = steps[Math.min(pointed ?? Infinity, steps.length - 1)];
  const sample = step === steps.at(-1) ? T.lastSample : fill(T.sampleOf, { time: timeText(new Date(step.at)) });
  return html`
    <figure>
      <figcaption>
        <strong>${title}</strong>
        <span class="muted">${sample}</span>
        ${lines.map(
          ({ field, label, color, seconds }, i) => html`
            <span class="legend color-${color} dash-${i}"
              >${label}<b>${seconds ? durationText(step[field]) : numberText(step[field])}</b></span
            >
          `,
        )}
      </figcaption>
      <div class="plot" ref=${box} role="img" aria-label=${fill(T.chartOf, { title })}></div>
    </figure>
  `;
}

/**
 * @param {Line[]} lines
 * @param {HTMLElement} element
 * @param {(step: number | null | undefined) => void} onPoint
 * @returns {uPlot.Options}
 */
function optionsOf(lines, element, onPoint) {
  const axis = {
    stroke: colorOf("muted"),
    font: `11px ${getComputedStyle(element).fontFamily}`,
    ticks: { show: false },
    grid: { stroke: colorOf("line"), width: 1 },
  };
  /** @type {uPlot.Scale} */
  const scale = { range: (_, __, max) => [0, Math.max(4, max * 1.1)] };
  /** @type {uPlot.Axis[]} */
  const axes = [
    {
      ...axis,
      size: 32,
      gap: 10,
      space: 80,
      grid: { show: false },
      values: (_, times) => times.map((time) => tickText(time, times)),
    },
    { ...axis, size: 44, incrs: WHOLE_STEPS, values: (_, values) => values.map(shortNumberText) },
  ];
  if (lines.some((line) => line.seconds)) {
    const incrs = [
      1,
      5,
      10,
      30,
      60,
      120,
      300,
      600,
      1_800,
      3_600,
      7_200,
      21_600,
      43_200,
      ...[1, 2, 5, 10, 30, 100, 1_000].map((days) => days * 86_400),
    ];
    axes.push({
      ...axis,
      scale: "seconds",
      side: 1,
      size: 56,
      incrs,
      grid: { show: false },
      values: (_, values) => values.map(durationText),
    });
  }
  return {
    width: element.clientWidth,
    height: HEIGHT,
    padding: [8, axes.length > 2 ? 0 : 20, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    hooks: { setCursor: [(chart) => onPoint(chart.cursor.idx)] },
    scales: { y: scale, seconds: scale },
    axes,
    series: [
      {},
      ...lines.map(({ color, seconds }, i) => ({
        scale: seconds ? "seconds" : "y",
        stroke: colorOf(`chart-${color}`),
        fill: i === 0 ? colorOf(`chart-${color}`).replace(")", ", 0.08)") : undefined,
        dash: DASHES[i],
        width: 1.75,
        points: { show: false },
      })),
    ],
  };
}

/**
 * @param {number} seconds
 * @param {number[]} all the times of all ticks
 */
function tickText(seconds, all) {
  const time = new Date(seconds * 1_000);
  const midnight = time.getHours() === 0 && time.getMinutes() === 0;
  if (time.getSeconds() !== 0) return "";
  return midnight || all[1] - all[0] >= 86_400
    ? time.toLocaleDateString("en-GB", { day: "numeric", month: "short" })
    : time.toLocaleTimeString("en-GB", { timeStyle: "short" });
}

/**
 * Returns a color of the stylesheet as `rgb(…)`. A canvas does not understand `light-dark()`.
 *
 * @param {string} name
 */
function colorOf(name) {
  const probe = document.body.appendChild(document.createElement("span"));
  probe.style.color = `var(--${name})`;
  const color = getComputedStyle(probe).color;
  probe.remove();
  return color;
}
