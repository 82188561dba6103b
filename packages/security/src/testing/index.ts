import { fileURLToPath } from "node:url";

export { ClientHandshakes } from "../tls/client-handshakes.ts";
export { parsePrincipalRules } from "../tls/principal-rules.ts";
export { type Holder, issue } from "./certificates.ts";
export { PLAIN_USERS } from "./sasl-client.ts";

/** The directory of sample keystores and truststores. */
export const STORES: string = fileURLToPath(new URL("./stores/", import.meta.url));
