import { api, Refusal } from "./api.mjs";

export const DOMAIN = "messenger";

/** All grants of the service. They do not let it read the mail of an enrolled device. */
export const GRANTS = ["device:enrol", "device:erase"].map((capability) => ({
  domain: DOMAIN,
  capability,
  resource: "mailboxes/*",
}));

/** How long, and for how many sign-ups, the service can repeat its response. It keeps the token only in memory. */
const REPEAT_MILLIS = 600_000;
const MAX_REPEATABLE = 1_000;

/** The sign-up service. It gives each free name to the first caller. Yours would check a login first. */
export class SignUp {
  #baseUrl;
  #restante;
  /** @type {Map<string, Promise<{name: string, principalId: string, token: string}>>} by name and secret */
  #recent = new Map();

  /**
   * @param {string} baseUrl
   * @param {string} token of a principal with {@link GRANTS}
   */
  constructor(baseUrl, token) {
    this.#baseUrl = baseUrl;
    this.#restante = api(baseUrl, token);
  }

  /**
   * Enrols a device. Restante issues its token only once, so the service repeats the response for the same secret.
   *
   * @param {string} name
   * @param {string} [secret] a random UUID that only the caller knows
   */
  async enrol(name, secret) {
    if (secret === undefined) return this.#enrol(name);
    if (!/^[0-9a-f-]{36}$/i.test(secret)) throw new Refusal(400, "The Idempotency-Key must be a random UUID.");
    const key = `${name} ${secret}`;
    let account = this.#recent.get(key);
    if (!account) {
      if (this.#recent.size >= MAX_REPEATABLE) throw new Refusal(503, "There are too many sign-ups. Try again later.");
      this.#recent.set(key, (account = this.#enrol(name)));
      const forget = () => this.#recent.delete(key);
      account.then(() => setTimeout(forget, REPEAT_MILLIS).unref(), forget);
    }
    return account;
  }

  /**
   * Restante issues a token only for a new device, so a second caller cannot take over a name.
   *
   * @param {string} name
   */
  async #enrol(name) {
    const mailbox = { maxEnvelopeBytes: 4_096, maxPendingCount: 200, maxPendingCountPerSender: 100 };
    const device = { submitTo: ["*"], issueToken: true, mailbox };
    const { principalId, token } = await this.#restante("PUT", pathOf(name), device);
    if (!token) throw new Refusal(409, `The name "${name}" is taken. Choose another one.`);
    return { name, principalId, token };
  }

  /**
   * Returns the id that the envelopes of a device have as their `sender`.
   *
   * @param {string} name
   */
  async find(name) {
    const { principalId } = await this.#restante("GET", pathOf(name));
    return { name, principalId };
  }

  /**
   * @param {string} name
   * @param {string} token of the caller, which must be this device
   */
  async erase(name, token) {
    const caller = await api(this.#baseUrl, token)("GET", "/whoami");
    const device = await this.find(name);
    if (caller.principalId !== device.principalId) throw new Refusal(403, "A device can erase only itself.");
    await this.#restante("DELETE", pathOf(name));
    return { name };
  }
}

/** @param {string} name */
function pathOf(name) {
  if (!/^[a-z0-9-]{1,32}$/.test(name)) throw new Refusal(400, "A name has 1 to 32 characters of a-z, 0-9 and -.");
  return `/domains/${DOMAIN}/devices/${name}`;
}
