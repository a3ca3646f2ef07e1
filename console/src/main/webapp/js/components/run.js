import { useEffect, useRef, useState } from "preact/hooks";
import { Problem, send } from "../api.js";
import { randomText } from "../format.js";
/** @import { Action, Call, Item } from "../types.js" */

/**
 * The requests of an action. Each has an `Idempotency-Key`. If the operator repeats a request that has failed, it
 * keeps its key, so that a lost answer has no second effect.
 *
 * @param {Action} action
 */
export function useRun(action) {
  const [state, setState] = useState(
    /** @type {{answers: Item[], busy?: boolean, ended?: boolean, problem?: Problem}} */ ({ answers: [] }),
  );
  const stopped = useRef(false);
  const attempt = useRef({ of: "", key: "" });
  const stop = () => {
    stopped.current = true;
  };
  useEffect(() => stop, []);

  /** @param {Call} call */
  async function sendOnce(call) {
    const of = JSON.stringify(call);
    if (attempt.current.of !== of) attempt.current = { of, key: randomText() };
    const answer = await send({ ...call, headers: { ...call.headers, "Idempotency-Key": attempt.current.key } });
    attempt.current = { of: "", key: "" };
    return answer;
  }

  /**
   * Sends a request, and those that follow it. Returns their answers, or undefined after a failure.
   *
   * @param {Call} first
   */
  async function start(first) {
    let answers = state.answers;
    stopped.current = false;
    try {
      /** @type {Call | undefined} */
      let call = first;
      while (call && !stopped.current) {
        setState({ answers, busy: true });
        answers = [...answers, await sendOnce(call)];
        call = action.again?.(call, answers);
      }
      setState({ answers, ended: true });
      return answers;
    } catch (failure) {
      setState({ answers, problem: Problem.of(failure) });
      return undefined;
    }
  }

  return { ...state, start, stop };
}
