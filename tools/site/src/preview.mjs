// Serves the site until Ctrl-C.
import { serve } from "./server.mjs";

await serve(Number(process.argv[2] ?? 4173)).then(
  ({ url }) => console.log(`The site is at ${url}. Ctrl-C stops the preview.`),
  (error) => {
    console.error(`${error.message}\nUsage: tools/site/preview [PORT]`);
    process.exitCode = 1;
  },
);
