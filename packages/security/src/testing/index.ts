import { fileURLToPath } from "node:url";

export { PLAIN_USERS, send } from "../sasl/testing/sasl-client.ts";
export { type Holder, issue } from "../tls/testing/certificates.ts";

/** The directory of sample keystores and truststores. */
export const STORES: string = fileURLToPath(new URL("../tls/testing/stores/", import.meta.url));
