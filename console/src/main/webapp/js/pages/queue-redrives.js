import { stopRedrive } from "../actions/queues.js";
import { inDomain } from "../address.js";
import { Notice } from "../components/notice.js";
import { Time } from "../components/time.js";
import { useData } from "../data.js";
import { numberText } from "../format.js";
import { fill, html, rich } from "../html.js";
import { installationIsStopped } from "../session.js";
import { T } from "../text.js";
/** @import { Item } from "../types.js" */

/** An ended redrive stays on the page for this time. */
const SHOWN_MILLIS = 10 * 60_000;

/** @type {Record<string, string>} */
const SKIPPED_FOR = { EXPIRED: T.skippedExpired, CONFLICT: T.skippedConflict, STORAGE_DAMAGED: T.skippedDamaged };

/** @type {Record<string, string>} */
const WAITING_FOR = {
  RESOURCE_EXHAUSTED: T.targetIsFull,
  FORBIDDEN: T.redriverLostGrant,
  RECOVERY_REQUIRED: T.redriveNeedsRepair,
  CONFLICT: T.targetProtectsLess,
};

/**
 * The running redrives of a queue, and the last one that has ended.
 *
 * @param {{resource: string}} props
 */
export function Redrives({ resource }) {
  /** @type {Item[]} */
  const jobs = useData(inDomain(`${resource}/dead-letters/redrive`)).data?.jobs ?? [];
  const shown = jobs.filter(
    (job, i) => job.state === "RUNNING" || (i === 0 && Date.parse(job.finishedAt) > Date.now() - SHOWN_MILLIS),
  );
  return shown.map((job) => html`<${RedriveProgress} key=${job.jobId} resource=${resource} job=${job} />`);
}

/** @param {{resource: string, job: Item}} props */
function RedriveProgress({ resource, job }) {
  const runs = job.state === "RUNNING";
  const paused = installationIsStopped.use() && runs;
  const waits = paused || job.waitingSince;
  const since = html`<${Time} of=${job.waitingSince} />`;
  const ended = job.stopped ? T.redriveWasStopped : T.redriveIsDone;
  /** @type {Record<string, string>} */
  const texts = job.toSource ? { ...SKIPPED_FOR, CONFLICT: T.skippedCopies } : SKIPPED_FOR;
  const facts = [
    job.filter.reason === "" ? T.noReason : job.filter.reason,
    fill(T.progressOf, { done: numberText(job.redriven), most: numberText(job.max) }),
    job.skipped > 0 && fill(T.skippedCount, { count: numberText(job.skipped) }),
    runs && job.ratePerSecond && fill(T.ratePerSecond, { rate: numberText(job.ratePerSecond) }),
    job.to && fill(T.toQueue, { queue: job.to }),
  ];
  return html`
    <${Notice}
      tone=${waits ? "warn" : runs ? "info" : "good"}
      title=${waits ? T.redriveWaits : runs ? T.redriveIsRunning : ended}
      actions=${[runs && stopRedrive(resource, job)]}
    >
      <p>${facts.filter(Boolean).join(", ")}</p>
      ${paused && html`<p>${T.waitsForInstallation}</p>`}
      ${
        job.waitingSince &&
        html`<p>
          ${WAITING_FOR[job.waitingFor] ?? fill(T.batchWasRefused, { code: job.waitingFor ?? T.noReason })}${" "}
          ${rich(T.redriveWaitsSince, { since })}
        </p>`
      }
      ${Object.entries(job.skippedFor ?? {}).map(
        ([code, count]) => html`<p>${fill(texts[code] ?? T.skippedRefused, { count: numberText(count), code })}</p>`,
      )}
      ${runs && html`<progress max=${job.max} value=${job.redriven} aria-label=${T.progress}></progress>`}
    <//>
  `;
}
