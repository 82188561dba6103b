export { ClientHandshakes } from "../tls/client-handshakes.ts";
export { parsePrincipalRules } from "../tls/principal-rules.ts";
export { PLAIN_USERS } from "./sasl-client.ts";
