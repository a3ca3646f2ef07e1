import { render } from "preact";
import { Frame } from "./components/frame.js";
import { html } from "./html.js";
import { SignInPage } from "./pages/sign-in.js";
import { operator } from "./session.js";

function Console() {
  return operator.use() ? html`<${Frame} />` : html`<${SignInPage} />`;
}

render(html`<${Console} />`, document.body);
