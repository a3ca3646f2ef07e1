// Shows the OpenAPI document read-only, in the theme that the reader has chosen in the manual.
const theme = localStorage.getItem("vitepress-theme-appearance");
const dark = theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
document.documentElement.classList.toggle("dark-mode", dark);

/** @type {(options: object) => void} */
const showViewer = Reflect.get(window, "SwaggerUIBundle");
showViewer({
  url: "openapi.json",
  dom_id: "#reference",
  deepLinking: true,
  docExpansion: "none",
  defaultModelsExpandDepth: 0,
  supportedSubmitMethods: [],
  validatorUrl: null,
});
