// The messenger. The fragment of the address names the device of this tab: "#alice".
// Text from users reaches the page only through textContent, so markup stays text.
import { Device, RestanteError } from "../../../client/js/restante-device.mjs";
import * as store from "./store.mjs";

/** @import { Account, Message } from "./store.mjs" */

/** The limit that sign-up.mjs gives each mailbox. */
const MAX_BODY_BYTES = 4_096;

const element = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const input = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (element(id));
const nameIn = (/** @type {string} */ id) => input(id).value.trim().toLowerCase();

/** @type {Promise<string> | undefined} */
let enteredToken;
/** @type {Map<string, string>} for each device, why the messages to it are not sent yet */
const delays = new Map();

addEventListener("hashchange", () => location.reload());
const current = store.accounts().find(({ name }) => `#${name}` === location.hash);
if (current) chat(current).catch(showError);
else welcome();

function welcome() {
  element("welcome").hidden = false;
  input("name").focus();
  for (const { name } of store.accounts()) {
    element("accounts").append(Object.assign(create("a", `Continue as ${name}`), { href: `#${name}` }));
  }
  onSubmit("sign-up", async () => {
    const name = nameIn("name");
    const response = await callSignUp("PUT", name);
    store.saveAccount(await jsonOf(response));
    history.replaceState(null, "", `#${name}`);
    location.reload();
  });
}

/** @param {Account} account */
async function chat(account) {
  const device = new Device({
    baseUrl: "/restante/v1",
    domain: "messenger",
    name: account.name,
    token: (refused) => (refused === account.token ? askForToken(account) : account.token),
    onRetry: (error) => showDelay(account, error),
    times: { submitMillis: Infinity, maxBackoffMillis: 5_000 },
  });
  document.title = element("title").textContent = account.name;
  element("chat").hidden = element("erase").hidden = false;
  input("to").value = store.messages(account).filter(({ state }) => state === "sent").at(-1)?.peer ?? "";
  showStatus("Connecting");
  showMessages(account);

  onSubmit("compose", () => {
    const fields = { peer: nameIn("to"), text: input("text").value, at: new Date().toISOString() };
    /** @type {Message} */
    const message = { ...fields, messageId: crypto.randomUUID(), state: "sending" };
    const excess = new Blob([bodyOf(account, message)]).size - MAX_BODY_BYTES;
    if (excess > 0) throw new Error(`A message can have 4 KiB, and this one has ${excess} bytes more. Shorten it.`);
    // The id is stored first. If this tab closes now, the next tab repeats the submit, and Restante stores it once.
    save(account, message);
    input("text").value = "";
    return send(device, account, message);
  });
  onSubmit("erase", () => erase(device, account));
  for (const message of store.messages(account).filter(({ state }) => state === "sending")) {
    send(device, account, message).catch(showError);
  }

  try {
    const end = await device.receive((envelope) => receive(account, envelope), {
      onConnection: (connected) => showStatus(connected ? "Online" : "Connecting"),
    });
    element("replaced").hidden = end !== "REPLACED";
  } finally {
    device.close();
    element("compose").hidden = true;
    showStatus("Offline");
  }
}

/**
 * @param {Device} device
 * @param {Account} account
 * @param {Message} message
 */
async function send(device, account, message) {
  const fields = { messageId: message.messageId, contentType: "application/json" };
  try {
    await device.submit(message.peer, bodyOf(account, message), fields).finally(() => delays.delete(message.peer));
    save(account, { ...message, state: "sent" });
  } catch (error) {
    if (!(error instanceof RestanteError)) throw error;
    if (error.code === "CLOSED") return;
    const failure = error.code === "NOT_FOUND" ? "No device has this name." : error.detail;
    save(account, { ...message, state: "failed", failure });
  }
}

/**
 * @param {Account} account
 * @param {Message} message
 */
function bodyOf(account, { text }) {
  return JSON.stringify({ from: account.name, text });
}

/**
 * Shows why a submit is retried. The later messages to the same device wait for the same reason.
 *
 * @param {Account} account
 * @param {RestanteError} error
 */
function showDelay(account, error) {
  console.warn(error);
  const message = store.messages(account).find(({ messageId, sender }) => !sender && messageId === error.messageId);
  if (!message) return;
  const reason = error.code === "MAILBOX_FULL" ? "The mailbox is full." : error.detail;
  delays.set(message.peer, `${reason} This page tries again.`);
  showMessages(account);
}

/**
 * Stores a message. If this throws, the envelope is not acknowledged, and comes again.
 *
 * @param {Account} account
 * @param {import("../../../client/js/restante-device.mjs").Envelope} envelope
 */
async function receive(account, { sender, messageId, acceptedAt, text: body }) {
  const { from, text } = parse(body());
  // A sender can write any name into the body. Only `sender` is from Restante.
  const verified = from !== "" && (await principalOf(from)) === sender;
  save(account, { sender, messageId, peer: from, text, at: acceptedAt, state: verified ? "received" : "unverified" });
  if (verified && document.activeElement !== input("to")) input("to").value ||= from;
}

/**
 * Never throws, because a body that always fails would block all later mail.
 *
 * @param {string} body
 */
function parse(body) {
  try {
    const { from, text } = JSON.parse(body);
    if (typeof from === "string" && /^[a-z0-9-]{1,32}$/.test(from) && typeof text === "string") return { from, text };
  } catch {
    // Another program has sent this body. It is shown as it is.
  }
  return { from: "", text: body };
}

/**
 * Asks each time, because the name of an erased device can belong to a new one.
 *
 * @param {string} name
 */
async function principalOf(name) {
  const response = await callSignUp("GET", name);
  return response.status === 404 ? undefined : (await jsonOf(response)).principalId;
}

/**
 * Your page would ask its identity provider here. The sign-up service cannot renew a token: it could read mail with it.
 *
 * @param {Account} account
 */
function askForToken(account) {
  element("renew").hidden = false;
  return (enteredToken ??= new Promise((resolve) =>
    onSubmit("renew", () => {
      account.token = input("token").value.trim();
      store.saveAccount(account);
      input("token").value = "";
      element("renew").hidden = true;
      enteredToken = undefined;
      resolve(account.token);
    }),
  ));
}

/**
 * @param {Device} device
 * @param {Account} account
 */
async function erase(device, account) {
  if (!confirm(`Erase ${account.name} with all its mail?`)) return;
  const response = await callSignUp("DELETE", account.name, { Authorization: `Bearer ${account.token}` });
  if (response.status !== 401) await jsonOf(response);
  else if (!confirm("The token is not valid, so the server has erased nothing. Remove the device here?")) return;
  device.close();
  store.forget(account);
  location.hash = "";
}

/**
 * @param {string} method
 * @param {string} name
 * @param {Record<string, string>} [headers]
 */
function callSignUp(method, name, headers) {
  return fetch(`/devices/${name}`, { method, headers, signal: AbortSignal.timeout(60_000) });
}

/** @param {Response} response */
async function jsonOf(response) {
  const json = await response.json();
  if (!response.ok) throw new Error(json.detail);
  return json;
}

/**
 * @param {Account} account
 * @param {Message} message
 */
function save(account, message) {
  store.saveMessage(account, message);
  showMessages(account);
}

/**
 * Changes only the new and changed messages, so that a screen reader does not repeat the others.
 *
 * @param {Account} account
 */
function showMessages(account) {
  const list = element("messages");
  const messages = new Map(store.messages(account).map((message) => [store.keyOf(account, message), message]));
  [...list.children].filter(({ id }) => !messages.has(id)).forEach((item) => item.remove());
  for (const [id, message] of messages) {
    const item = document.getElementById(id) ?? list.appendChild(Object.assign(create("article", ""), { id }));
    const caption = captionOf(message);
    if (item.dataset.caption === caption) continue;
    const time = new Date(message.at).toLocaleTimeString([], { timeStyle: "short" });
    item.className = message.state;
    item.dataset.caption = caption;
    item.replaceChildren(create("small", `${time} · ${caption}`), create("p", message.text));
  }
  list.scrollTop = list.scrollHeight;
}

/** @param {Message} message */
function captionOf({ state, peer, failure }) {
  return {
    sending: `Sending to ${peer}… ${delays.get(peer) ?? ""}`.trim(),
    sent: `Sent to ${peer}`,
    failed: `Not sent to ${peer}. ${failure}`,
    received: `From ${peer}`,
    unverified: peer ? `From an unknown sender who claims to be ${peer}` : "From an unknown sender",
  }[state];
}

/** @param {"Connecting" | "Online" | "Offline"} status */
function showStatus(status) {
  element("status").textContent = element("status").dataset.status = status;
}

/** @param {unknown} error */
function showError(error) {
  element("error").textContent = error instanceof Error ? error.message : String(error);
}

/**
 * @param {string} form
 * @param {() => unknown} action
 */
function onSubmit(form, action) {
  element(form).onsubmit = (event) => {
    event.preventDefault();
    element("error").textContent = "";
    Promise.resolve().then(action).catch(showError);
  };
}

/**
 * @param {string} tag
 * @param {string} textContent
 */
function create(tag, textContent) {
  return Object.assign(document.createElement(tag), { textContent });
}
