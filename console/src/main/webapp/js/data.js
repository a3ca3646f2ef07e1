/**
 * The data of a page. A refresh sends the requests of the page one after another. The pause after it is five seconds,
 * and at least ten times as long as the refresh took. A hidden tab does not refresh.
 */

import { useEffect, useRef, useState } from "preact/hooks";
import { Problem, send } from "./api.js";
import { Signal } from "./signal.js";
/** @import { Item } from "./types.js" */

const PAUSE_MILLIS = 5_000;

/** For data that change once a minute, or rarely. */
export const SLOWLY = 60_000;

/**
 * @typedef {object} Loading
 * @property {Item} [data] the last good answer
 * @property {number} [at] the time of this answer
 * @property {Problem} [problem] the failure of the last request
 * @property {boolean} [outdated] true while the data are those of an earlier query
 */

/**
 * @typedef {object} Subscription
 * @property {string} path
 * @property {number} every
 * @property {number} begunAt
 * @property {boolean} ofPage
 * @property {() => Promise<void>} load
 */

/** @type {Set<Subscription>} */
const subscriptions = new Set();

/** The time of the last answer for the page. */
export const updatedAt = new Signal(0);

let refreshTimer = setTimeout(refresh, PAUSE_MILLIS);
let refreshing = false;
/** @type {((value?: unknown) => void)[]} the callers that wait for all data */
let wantingAll = [];

document.addEventListener("visibilitychange", refresh);

/**
 * Loads a path, and keeps it fresh while the component is shown.
 *
 * @param {string | false | undefined} path nothing is loaded without one
 * @param {{every?: number, ofPage?: boolean}} [options] the least milliseconds between two requests, and whether the
 *     curl commands of the page include this one
 * @returns {Loading}
 */
export function useData(path, { every = 0, ofPage = true } = {}) {
  const [state, setState] = useState(/** @type {Loading & {path?: string}} */ ({}));
  const newest = useRef(0);
  useEffect(() => {
    if (!path) return;
    /** @type {Subscription} */
    const subscription = { path, every, ofPage, begunAt: 0, load: () => load(subscription) };
    /** @param {Subscription} own */
    async function load(own) {
      const number = ++newest.current;
      const isNewest = () => number === newest.current && subscriptions.has(own);
      own.begunAt = Date.now();
      try {
        const data = await send({ method: "GET", path: own.path });
        if (isNewest()) setState({ path: own.path, data, at: Date.now() });
        if (isNewest() && ofPage) updatedAt.set(Date.now());
      } catch (failure) {
        own.begunAt = 0;
        const problem = Problem.of(failure);
        if (isNewest()) setState((last) => ({ ...(last.path === own.path && last), path: own.path, problem }));
      }
    }
    subscriptions.add(subscription);
    subscription.load();
    return () => subscriptions.delete(subscription);
  }, [path]);
  if (!path || state.path?.split("?")[0] !== path.split("?")[0]) return {};
  // The rows of the earlier query stay until the next ones arrive, so that the page does not jump.
  return state.path === path ? state : { data: state.data, at: state.at, outdated: true };
}

/** Loads all data of the page again, also the slow ones. The promise is fulfilled afterwards. */
export function refreshAll() {
  const refreshed = new Promise((resolve) => wantingAll.push(resolve));
  refresh();
  return refreshed;
}

/** Returns the paths that the page reads. */
export function pathsOfPage() {
  return [...new Set([...subscriptions].filter((each) => each.ofPage).map((each) => each.path))];
}

async function refresh() {
  if (refreshing || document.hidden) return;
  clearTimeout(refreshTimer);
  refreshing = true;
  const waiting = wantingAll;
  const all = waiting.length > 0;
  wantingAll = [];
  const begun = Date.now();
  for (const subscription of [...subscriptions]) {
    if (subscriptions.has(subscription) && (all || begun - subscription.begunAt >= subscription.every)) {
      await subscription.load();
    }
  }
  refreshing = false;
  waiting.forEach((resolve) => resolve());
  refreshTimer = setTimeout(refresh, wantingAll.length > 0 ? 0 : Math.max(PAUSE_MILLIS, 10 * (Date.now() - begun)));
}
