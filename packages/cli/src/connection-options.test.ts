import { expect, it } from "vitest";
import { withVariables } from "./connection-options.ts";

it("options take precedence over variables, and empty variables are unset", () => {
  const environment = {
    CHRONIK_BOOTSTRAP_SERVER: "SSL://a:1",
    CHRONIK_SASL_USERNAME: "al",
    CHRONIK_SASL_PASSWORD: " pw ",
    CHRONIK_TLS: "false",
    CHRONIK_TLS_CA: "",
  };
  expect(withVariables({ saslUsername: "bo" }, environment)).toEqual({
    bootstrapServer: [{ host: "a", port: 1, protocol: "SSL" }],
    saslUsername: "bo",
    saslPassword: " pw ",
    tls: false,
  });
});

it("rejects invalid variables instead of connecting without them", () => {
  expect(() => withVariables({}, { CHRONIK_TLS: "on" })).toThrow("CHRONIK_TLS: must be true or false");
  expect(() => withVariables({}, { CHRONIK_BOOTSTRAP_SERVER: "al:pw@a:1" })).toThrow(
    /^CHRONIK_BOOTSTRAP_SERVER: an address cannot/,
  );
});
