import { useEffect } from "preact/hooks";
import { confirmRestore, resumeDispatch } from "../actions/installation.js";
import { useData } from "../data.js";
import { html, rich } from "../html.js";
import { installationIsStopped } from "../session.js";
import { T } from "../text.js";
import { Notice } from "./notice.js";
import { Time } from "./time.js";

/** Says on every page that the installation is paused or restored. */
export function DispatchBanner() {
  const dispatch = useData("/admin/dispatch", { ofPage: false }).data;
  useStopped(dispatch !== undefined && dispatch.state !== "RUNNING");
  if (!dispatch || dispatch.state === "RUNNING") return null;
  const since = html`<${Time} of=${dispatch.since} />`;
  return dispatch.state === "PAUSED"
    ? html`<${Notice} title=${rich(T.dispatchPaused, { since })} actions=${[resumeDispatch(dispatch)]}>
        ${T.dispatchPausedMeans}
      <//>`
    : html`<${Notice} tone="bad" title=${rich(T.dispatchRestored, { since })} actions=${[confirmRestore()]}>
        ${T.dispatchRestoredMeans}
      <//>`;
}

/** Says the same to an operator who cannot resume. After a restore, all requests of this operator are refused. */
export function PauseBanner() {
  const paused = useData("/whoami", { ofPage: false }).data?.dispatch === "PAUSED";
  useStopped(paused);
  return paused && html`<${Notice} title=${T.installationIsPaused}>${T.dispatchPausedMeans}<//>`;
}

/**
 * Tells the page what the banner says, so that the two agree.
 *
 * @param {boolean} stopped
 */
function useStopped(stopped) {
  useEffect(() => installationIsStopped.set(stopped), [stopped]);
}
