/** The `api` task, which lets turbo keep the API reference when only a page of the site has changed. */
import { fileURLToPath } from "node:url";
import { generateReference } from "./generate.ts";

await generateReference(fileURLToPath(new URL("../../../..", import.meta.url)));
