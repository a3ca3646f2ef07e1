// Keeps the devices of this browser and their messages in localStorage. Each message has its own key, so a redelivered
// message is stored once, and two tabs cannot overwrite each other's messages.

/** As many messages as a mailbox holds, so that a tab can show all that have waited for it. */
const MAX_HISTORY = 200;

/**
 * @typedef {{name: string, principalId: string, token: string}} Account
 *
 * @typedef {object} Message
 * @property {string} messageId
 * @property {string} [sender] the principal that has sent a received message
 * @property {string} peer the name of the other device
 * @property {"sending" | "sent" | "failed" | "received" | "unverified"} state
 * @property {string} text
 * @property {string} at
 * @property {string} [failure]
 */

/** @returns {Account[]} */
export function accounts() {
  return readAll("messenger/account/").sort((a, b) => a.name.localeCompare(b.name));
}

/** @param {Account} account */
export function saveAccount(account) {
  localStorage.setItem(`messenger/account/${account.name}`, JSON.stringify(account));
}

/** @param {Account} account */
export function forget(account) {
  messages(account).forEach((message) => localStorage.removeItem(keyOf(account, message)));
  localStorage.removeItem(`messenger/account/${account.name}`);
}

/**
 * @param {Account} account
 * @returns {(Message & {position: number})[]} the oldest first
 */
export function messages(account) {
  return readAll(`messenger/${account.principalId}/`).sort((a, b) => a.position - b.position);
}

/**
 * Appends a message, or updates it in its place.
 *
 * @param {Account} account
 * @param {Message} message
 */
export function saveMessage(account, message) {
  const all = messages(account);
  const key = keyOf(account, message);
  const position = all.find((other) => keyOf(account, other) === key)?.position ?? (all.at(-1)?.position ?? 0) + 1;
  localStorage.setItem(key, JSON.stringify({ ...message, position }));
  for (const old of all.filter(({ state }) => state !== "sending").slice(0, -MAX_HISTORY)) {
    localStorage.removeItem(keyOf(account, old));
  }
}

/**
 * @param {Account} account
 * @param {Message} message
 */
export function keyOf(account, message) {
  return `messenger/${account.principalId}/${message.sender ?? "own"}/${message.messageId}`;
}

/** @param {string} prefix */
function readAll(prefix) {
  return Object.entries(localStorage)
    .filter(([key]) => key.startsWith(prefix))
    .map(([, json]) => JSON.parse(json));
}
