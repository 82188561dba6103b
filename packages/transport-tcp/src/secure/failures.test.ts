import { expect, test } from "vitest";
import { explainDialling, usesNoTls } from "./failures.ts";

test.each([
  ["ECONNRESET", "it closed the connection during the TLS handshake; it has either stopped or runs without SECRET"],
  ["ERR_SSL_WRONG_VERSION_NUMBER", "it responded without TLS; check the address, and that SECRET is set there"],
])("%s in the handshake is explained, and allows the fallback to plaintext", (code, message) => {
  const error = explainDialling(Object.assign(new Error("failed"), { code }), "SECRET");
  expect(error.message).toBe(message);
  expect(usesNoTls(error)).toBe(true);
});
