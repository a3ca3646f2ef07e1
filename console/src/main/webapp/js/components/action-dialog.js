import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { go } from "../address.js";
import { ifUnchanged, Problem, send } from "../api.js";
import { refreshAll } from "../data.js";
import { fill, html } from "../html.js";
import { Signal } from "../signal.js";
import { T } from "../text.js";
import { openAction } from "./actions.js";
import { Curl } from "./curl.js";
import { Input, wrongNumberIn } from "./input.js";
import { ProblemNotice } from "./loaded.js";
import { Notice } from "./notice.js";
import { useProtection } from "./protection.js";
import { useRun } from "./run.js";
import { useSecretAtStake } from "./secret.js";
import { UserText } from "./user-text.js";
/** @import { Action, Field, Item } from "../types.js" */

const PREVIEW_DELAY_MILLIS = 150;
const DONE_MILLIS = 6_000;
const REFRESH_WAIT_MILLIS = 1_000;
const BY_BUTTON = "button";

/** The last action that has succeeded and closed its dialog. */
const lastDone = new Signal(/** @type {Action | undefined} */ (undefined));

/** Shows the dialog of the open action, and afterwards that it is done. */
export function ActionHost() {
  const action = openAction.use();
  const done = lastDone.use();
  useEffect(() => {
    const timer = done && setTimeout(() => lastDone.set(undefined), DONE_MILLIS);
    return () => clearTimeout(timer);
  }, [done]);
  return html`
    <div class="done" role="status">
      ${done && !action && html`<p><${UserText} text=${fill(T.doneAction, { title: done.title })} /></p>`}
    </div>
    ${action && html`<${ActionDialog} key=${action.title} action=${action} />`}
  `;
}

/**
 * Says what an action will do, and does it.
 *
 * @param {{action: Action}} props
 */
function ActionDialog({ action }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [values, setValues] = useState(action.values ?? {});
  const [typedName, setTypedName] = useState(/** @type {string | undefined} */ (undefined));
  const [submitted, setSubmitted] = useState(values);
  const fields = (action.fields ?? []).filter((field) => field.shownIf?.(values) ?? true);
  const filled = fields.every((field) => !field.required || values[field.name] !== undefined);
  const protection = useProtection(action.ifProtected?.(values));
  const refusal = protection.refusal ?? wrongNumberIn(fields, values) ?? (filled && action.refusal?.(values));
  const complete = filled && !refusal && !protection.waits;
  const preview = usePreview(action, values, complete);
  const run = useRun(action);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const awaitsSecret = Boolean(action.secret && run.busy);
  const atStake = awaitsSecret || Boolean(action.secret && run.answers[0]?.[action.secret.field]);
  useSecretAtStake(atStake);

  /** Only the button closes a dialog with a secret. A browser lets no page refuse a second Esc, so it opens again. */
  function onClose() {
    if (atStake && dialog.current?.returnValue !== BY_BUTTON) dialog.current?.showModal();
    else openAction.set(undefined);
  }

  const numbers = refusal || protection.waits ? undefined : preview.answer;
  const asksFirst = !numbers && !refusal && action.previewOnClick;
  const ready = complete && numbers && typedName === action.confirmName && !action.useless?.(values, numbers);
  const losses = (!refusal && action.losses?.(values)) || [];
  const problem = (submitted === values && run.problem) || preview.problem;
  const instead = run.ended && action.instead?.(run.answers[0]);
  /** @param {Item} counts */
  const callFor = (counts) => ifUnchanged(action.call(values, counts), action.seen);

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    if (asksFirst) return preview.load();
    if (!ready || run.busy) return;
    setSubmitted(values);
    const answers = await run.start(callFor(numbers));
    const isDone = answers && !action.instead?.(answers[0]);
    const refreshed = isDone && action.next ? undefined : refreshAll();
    if (isDone && !action.result) {
      // Otherwise the next dialog could have the settings from before this action, and would be refused.
      await Promise.race([refreshed, new Promise((resolve) => setTimeout(resolve, REFRESH_WAIT_MILLIS))]);
      dialog.current?.close();
      lastDone.set(action);
    }
    if (isDone && action.next) go(action.next(values, answers[0]));
  }

  /** @param {Field[]} shown */
  const fieldset = (shown) => html`
    <fieldset class="fields" disabled=${run.busy}>
      ${shown.map(
        (field) =>
          html`<${Input}
            key=${field.name}
            field=${field}
            value=${values[field.name]}
            onChange=${(/** @type {unknown} */ value) => setValues((last) => ({ ...last, [field.name]: value }))}
          />`,
      )}
    </fieldset>
  `;

  return html`
    <dialog
      ref=${dialog}
      class=${fields.length > 6 || fields[0]?.editor ? "broad" : ""}
      aria-labelledby="dialog-title"
      onCancel=${(/** @type {Event} */ event) => atStake && event.preventDefault()}
      onClose=${onClose}
    >
      <form onSubmit=${submit}>
        <h2 id="dialog-title"><${UserText} text=${action.title} /></h2>
        ${
          !run.ended &&
          html`
            ${fieldset(fields.slice(0, action.firstFields))}
            ${
              action.firstFields &&
              html`<details>
                <summary>${T.moreSettings}</summary>
                ${fieldset(fields.slice(action.firstFields))}
              </details>`
            }
            ${
              refusal &&
              html`<div role="alert">
                <${Notice} tone="bad"><${UserText} text=${refusal} /><//>
              </div>`
            }
            ${protection.warning && html`<${Notice}><${UserText} text=${protection.warning} /><//>`}
            <div class="effect" aria-live="polite">
              ${numbers ? action.describe(values, numbers) : complete && !asksFirst && !problem && T.counting}
              ${losses.map((loss) => html`<p><strong>${loss}</strong></p>`)}
            </div>
            ${
              action.confirmName &&
              html`<${Input}
                field=${{ name: "confirm", label: fill(T.typeName, { name: action.confirmName }) }}
                value=${typedName}
                onChange=${setTypedName}
              />`
            }
          `
        }
        <div role="status">
          ${run.answers.length > 0 && action.result && html`<div class="effect">${action.result(run.answers)}</div>`}
          ${instead && html`<${Notice}>${instead}<//>`}
          ${awaitsSecret && html`<p class="muted">${T.waitsForSecret}</p>`}
        </div>
        ${problem && html`<${ProblemNotice} problem=${withLabel(problem, fields)} />`}
        ${run.problem?.code === "NO_ANSWER" && action.secret && html`<p>${action.secret.ifLost}</p>`}
        ${
          !run.ended &&
          complete &&
          numbers &&
          html`<details>
            <summary>${T.showCurlCommand}</summary>
            <${Curl} calls=${[callFor(numbers)]} />
          </details>`
        }
        <div class="buttons">
          ${run.busy && action.again && html`<button type="button" onClick=${run.stop}>${T.stop}</button>`}
          <button
            type="button"
            autofocus=${!action.fields && !action.confirmName}
            aria-disabled=${awaitsSecret}
            onClick=${() => awaitsSecret || dialog.current?.close(BY_BUTTON)}
          >
            ${T.close}
          </button>
          ${
            !run.ended &&
            html`
              <button
                class=${(action.danger || losses.length > 0) && !asksFirst ? "danger" : "primary"}
                aria-disabled=${run.busy || !(ready || asksFirst)}
              >
                ${asksFirst ? T.preview : ((numbers && action.button?.(values, numbers)) ?? action.label)}
              </button>
            `
          }
        </div>
      </form>
    </dialog>
  `;
}

/**
 * Returns the answer to the preview of the present values. Without a preview, the answer is empty.
 *
 * @param {Action} action
 * @param {Item} values
 * @param {boolean} complete
 */
function usePreview(action, values, complete) {
  const [last, setLast] = useState(/** @type {{of?: string, answer?: Item, problem?: Problem}} */ ({}));
  const call = complete ? action.preview?.(values) : undefined;
  const of = JSON.stringify(call);
  const wanted = useRef(of);
  wanted.current = of;
  async function load() {
    if (!call) return;
    const result = await send(call).then(
      (answer) => ({ answer }),
      (failure) => ({ problem: Problem.of(failure) }),
    );
    if (wanted.current === of) setLast({ of, ...result });
  }
  useEffect(() => {
    if (action.previewOnClick) return;
    const timer = setTimeout(load, last.of ? PREVIEW_DELAY_MILLIS : 0);
    return () => clearTimeout(timer);
  }, [of]);
  const present = last.of === of ? last : {};
  return { answer: action.preview ? present.answer : {}, problem: present.problem, load };
}

/**
 * A refusal begins with the name of a field of the API. Returns it with the label of this field.
 *
 * @param {Problem} problem
 * @param {Field[]} fields
 */
function withLabel(problem, fields) {
  const [named, ...rest] = problem.message.split(" ");
  // The preview of a new resource sends its name as a prefix.
  const wanted = [named.replace(/^filter\./, ""), named === "prefix" && "name"];
  const field = wanted.map((name) => fields.find((each) => each.name === name)).find(Boolean);
  return field && problem.code === "VALIDATION_FAILED"
    ? new Problem({ ...problem, detail: [field.label, ...rest].join(" ") })
    : problem;
}
