import { expect, it } from "vitest";
import { PLAIN_USERS, signInWith } from "./testing/guest.ts";

const KEYS = "sasl.oauthbearer.jwks.endpoint.url";
const HANDLER = "oauthbearer.sasl.server.callback.handler.class";
const PACKAGE = "org.apache.kafka.common.security.oauthbearer";

it("takes Kafka's defaults, and what is set for a mechanism before what is set for all", () => {
  const plain = { "sasl.enabled.mechanisms": "SCRAM-SHA-256,PLAIN", "plain.sasl.jaas.config": PLAIN_USERS };
  expect(signInWith(plain)).toMatchObject({ requestBytesMax: 524_288, failureDelayMs: 100 });
  const signIn = signInWith({
    ...plain,
    "connections.max.reauth.ms": "60000",
    "plain.connections.max.reauth.ms": "1000",
    "sasl.server.max.receive.size": "1000",
    "connection.failed.authentication.delay.ms": "5",
  });
  expect(signIn).toMatchObject({ requestBytesMax: 1000, failureDelayMs: 5, mechanisms: ["SCRAM-SHA-256", "PLAIN"] });
  expect(signIn.mechanisms.map((mechanism) => signIn.sessionMsMax!(mechanism))).toEqual([60_000, 1000]);
});

it.each<[string, Record<string, string>, RegExp]>([
  ["", {}, /^sasl.enabled.mechanisms: .*nothing says how: set it to some of PLAIN, SCRAM-SHA-256/],
  ["PLAIN,GSSAPI", {}, /^sasl.enabled.mechanisms: there is no sign-in by Kerberos/],
  ["plain", {}, /^sasl.enabled.mechanisms: there is no mechanism plain/],
  ["PLAIN", {}, /^plain.sasl.jaas.config: .*must be set/],
  ["PLAIN", { "sasl.jaas.config": PLAIN_USERS }, /^plain.sasl.jaas.config: .*must be set/],
  ["PLAIN", { "plain.sasl.jaas.config": PLAIN_USERS.slice(0, -1) }, /^plain.sasl.jaas.config: there is no semicolon/],
  ["PLAIN", { "plain.sasl.jaas.config": 'x.ScramLoginModule required user_a="wonder";' }, /must be PlainLoginModule/],
  ["PLAIN", { "plain.sasl.jaas.config": 'x.PlainLoginModule required username="a" password="wonder";' }, /no user/],
  ["PLAIN", { "plain.sasl.jaas.config": 'x.PlainLoginModule required user_a="";' }, /no password/],
  ["SCRAM-SHA-256", { "connections.max.reauth.ms": "1h" }, /^scram-sha-256.connections.max.reauth.ms: .*whole number/],
  ["SCRAM-SHA-256", { "scram-sha-256.sasl.server.callback.handler.class": "x.Ldap" }, /cannot be loaded/],
  ["OAUTHBEARER", {}, /^oauthbearer.sasl.oauthbearer.jwks.endpoint.url: set it to the https: or file: URL/],
  ["OAUTHBEARER", { [KEYS]: "keys" }, /this is no URL/],
  ["OAUTHBEARER", { [KEYS]: "http://issuer.invalid/keys" }, /others could change the keys/],
  ["OAUTHBEARER", { [KEYS]: "https://a:wonder@issuer.invalid/" }, /must not have a password/],
  ["OAUTHBEARER", { [KEYS]: "file:///nowhere/keys" }, /cannot be read \(ENOENT\)/],
  ["OAUTHBEARER", { [KEYS]: import.meta.url }, /the file has no keys/],
  [
    "OAUTHBEARER",
    { [HANDLER]: `${PACKAGE}.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler` },
    /not signed/,
  ],
  ["OAUTHBEARER", { [HANDLER]: "com.example.Handler" }, /Java classes cannot be loaded/],
])("says what to change: %j with %j", (mechanisms, settings, problem) => {
  const create = () => signInWith({ "sasl.enabled.mechanisms": mechanisms, ...settings });
  expect(create).toThrow(problem);
  expect(create).not.toThrow(/wonder/);
});
