/** The token that the operator has typed. The browser keeps it across a reload, until the tab is closed. */

const TOKEN = "restante.token";

/** @param {string} token */
export function keepToken(token) {
  sessionStorage.setItem(TOKEN, token);
}

export function keptToken() {
  return sessionStorage.getItem(TOKEN);
}

export function forgetToken() {
  sessionStorage.removeItem(TOKEN);
}
