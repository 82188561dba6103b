import { fileURLToPath } from "node:url";

export { type Holder, issue } from "./certificates.ts";

/** The directory of sample keystores and truststores. */
export const STORES: string = fileURLToPath(new URL("./stores/", import.meta.url));
