import { useErrorBoundary } from "preact/hooks";
import { Problem } from "../api.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
import { ProblemNotice } from "./loaded.js";
/** @import { View } from "../types.js" */

/**
 * Shows an error of its content in place of it. Without this, an error would stop all pages until a reload.
 *
 * @param {{children?: View}} props
 */
export function Boundary({ children }) {
  const [error] = useErrorBoundary();
  if (!error) return children;
  const detail = fill(T.cannotShow, { error: String(error) });
  return html`<${ProblemNotice} problem=${new Problem({ code: "PAGE", detail })} />`;
}
