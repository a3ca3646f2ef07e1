/** The theme that the operator has chosen. Without a choice, the page follows the system. */

import { Signal } from "./signal.js";

const THEME = "restante.theme";
const SYSTEM = matchMedia("(prefers-color-scheme: dark)");

export const theme = new Signal(applyTheme());

SYSTEM.addEventListener("change", () => theme.set(applyTheme()));

export function switchTheme() {
  const wanted = theme.value === "dark" ? "light" : "dark";
  if (SYSTEM.matches === (wanted === "dark")) localStorage.removeItem(THEME);
  else localStorage.setItem(THEME, wanted);
  theme.set(applyTheme());
}

function applyTheme() {
  const name = localStorage.getItem(THEME) ?? (SYSTEM.matches ? "dark" : "light");
  document.documentElement.dataset.theme = name;
  return name;
}
