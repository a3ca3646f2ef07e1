import { api, Refusal } from "./api.mjs";

export const DOMAIN = "messenger";

/** All grants of the service. They do not let it read the mail of an enrolled device. */
export const GRANTS = ["device:enrol", "device:erase"].map((capability) => ({
  domain: DOMAIN,
  capability,
  resource: "mailboxes/*",
}));

/** The sign-up service. It gives each free name to the first caller. Yours would check a login first. */
export class SignUp {
  #baseUrl;
  #restante;

  /**
   * @param {string} baseUrl
   * @param {string} token of a principal with {@link GRANTS}
   */
  constructor(baseUrl, token) {
    this.#baseUrl = baseUrl;
    this.#restante = api(baseUrl, token);
  }

  /**
   * Restante issues a token only for a new device, so a second caller cannot take over a name.
   *
   * @param {string} name
   */
  async enrol(name) {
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
