import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { issue } from "@chronik/credentials/testing";
import { exportJWK, generateKeyPair, SignJWT } from "jose";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { openListenerGuard } from "../listener-guard.ts";
import { authenticatorWith, logged, NOW_MS, send, Users } from "../testing/sasl-client.ts";

const NOW = NOW_MS / 1000;
const CLAIMS = { sub: "alice", aud: "kafka", iss: "https://issuer", iat: NOW - 10, exp: NOW + 600, scope: "read" };
const INVALID = { kind: "goesOn", answer: Buffer.from('{"status":"invalid_token"}') };
const users = new Users();

type KeyPair = Awaited<ReturnType<typeof generateKeyPair>>;
let directory: string;
let known: KeyPair;
let other: KeyPair;
let settings: Record<string, string>;

beforeAll(async () => {
  [known, other] = await Promise.all([generateKeyPair("ES256"), generateKeyPair("ES256")]);
  directory = mkdtempSync(join(tmpdir(), "chronik-keys-"));
  settings = {
    "sasl.enabled.mechanisms": "OAUTHBEARER",
    "sasl.oauthbearer.jwks.endpoint.url": await keyFile("keys.json", known),
    "sasl.oauthbearer.expected.audience": "kafka,others",
    "oauthbearer.sasl.oauthbearer.expected.issuer": "https://issuer",
  };
});

afterAll(() => rmSync(directory, { recursive: true }));

async function keySet({ publicKey }: KeyPair, kid = "1"): Promise<string> {
  return JSON.stringify({ keys: [{ ...(await exportJWK(publicKey)), kid }] });
}

async function keyFile(name: string, pair: KeyPair): Promise<string> {
  writeFileSync(join(directory, name), await keySet(pair));
  return pathToFileURL(join(directory, name)).href;
}

function token(claims: Record<string, unknown> = {}, { pair = known, kid = "1" } = {}): Promise<string> {
  return new SignJWT({ ...CLAIMS, ...claims }).setProtectedHeader({ alg: "ES256", kid }).sign(pair.privateKey);
}

const messageWith = (jwt: string, authorizationId = "") => `n,${authorizationId},\x01auth=Bearer ${jwt}\x01\x01`;

async function signInBy(message: string, own: Record<string, string> = {}) {
  const exchange = authenticatorWith({ ...settings, ...own }).begin("OAUTHBEARER", users);
  return { exchange, step: await send(exchange, message) };
}

describe.each([
  ["audience", "sasl.oauthbearer.expected.audience", { aud: "wiki" }, { iss: "https://other" }],
  ["issuer", "oauthbearer.sasl.oauthbearer.expected.issuer", { iss: "https://other" }, { aud: "wiki" }],
])("OAUTHBEARER without an expected %s", (claim, expected, foreignClaim, otherForeignClaim) => {
  const optOut = `sasl.oauthbearer.allow.unverified.${claim}`;
  const outcome = async (claims: Record<string, unknown>, own: Record<string, string>) =>
    (await signInBy(messageWith(await token(claims)), own)).step;

  it.each([{}, { [optOut]: "false" }])("is a configuration error with %j", (own) => {
    const create = () => authenticatorWith({ ...settings, [expected]: "", ...own });
    expect(create).toThrow(new RegExp(`expected.${claim}: OAUTHBEARER requires .* ${optOut}=true`));
  });

  it("skips only that check after an opt-out, and logs a warning", async () => {
    const own = { [expected]: "", [optOut]: "true" };
    const warnings: string[] = [];
    authenticatorWith({ ...settings, ...own }, { warn: (message) => void warnings.push(message) });
    expect(warnings).toEqual([expect.stringContaining(`accepts tokens with any ${claim}`)]);
    expect(await outcome(foreignClaim, own)).toMatchObject({ kind: "signedIn" });
    expect(await outcome(otherForeignClaim, own)).toMatchObject(INVALID);
  });

  it("ignores the opt-out once the expected value is set", async () => {
    expect(await outcome(foreignClaim, { [optOut]: "true" })).toMatchObject(INVALID);
  });
});

describe("OAUTHBEARER", () => {
  it("authenticates the subject of a signed token until it expires", async () => {
    const inside = { kind: "signedIn", principal: "User:alice", endsAtMs: CLAIMS.exp * 1000 };
    expect((await signInBy(messageWith(await token()))).step).toMatchObject(inside);
    expect((await signInBy(messageWith(await token(), "a=alice"))).step).toMatchObject(inside);
    const extended = `${messageWith(await token()).slice(0, -1)}traceId=1\x01\x01`;
    expect((await signInBy(extended)).step).toMatchObject(inside);
  });

  it("reads the user and scope from the configured claims", async () => {
    const own = { "sasl.oauthbearer.sub.claim.name": "email", "sasl.oauthbearer.scope.claim.name": "scp" };
    const { step } = await signInBy(messageWith(await token({ email: "a@b", scp: ["x", "y"] })), own);
    expect(step).toMatchObject({ principal: "User:a@b" });
  });

  it.each<[string, () => Promise<string>, RegExp]>([
    ["an expired token", () => token({ exp: NOW - 31 }), /it has expired/],
    ["a token without an expiry", () => token({ exp: undefined }), /missing required "exp" claim/],
    ["a token from the future", () => token({ nbf: NOW + 31 }), /"nbf" claim/],
    ["a token for another audience", () => token({ aud: "mail" }), /unexpected "aud" claim/],
    ["a token of another issuer", () => token({ iss: "https://other" }), /unexpected "iss" claim/],
    ["a token without a subject", () => token({ sub: " " }), /its claim sub contains no user name/],
    ["a token with an empty scope", () => token({ scope: "" }), /empty scope/],
    ["a token signed with the wrong key", () => token({}, { pair: other }), /signature verification failed/],
    ["a token with an unknown key", () => token({}, { kid: "2" }), /signed with an unknown key/],
    ["an unsigned token", unsigned, /"alg"/],
    ["a token that is signed with the public key", signedWithSecret, /"alg"/],
    ["half a token", async () => (await token()).slice(0, 60), /not valid/],
  ])("rejects %s, logging the reason and sending Kafka's error", async (_what, make, log) => {
    const jwt = await make();
    const { exchange, step } = await signInBy(messageWith(jwt));
    expect(step).toMatchObject(INVALID);
    expect(logged(step)).toMatch(log);
    expect(logged(step)).not.toContain(jwt.slice(0, 20));
    expect(await send(exchange, "\x01")).toEqual({ kind: "refused", reason: '{"status":"invalid_token"}' });
  });

  it("reads a key file in UTF-16", async () => {
    writeFileSync(join(directory, "wide.json"), `\ufeff${await keySet(known)}`, "utf16le");
    const own = { "sasl.oauthbearer.jwks.endpoint.url": pathToFileURL(join(directory, "wide.json")).href };
    expect((await signInBy(messageWith(await token()), own)).step.kind).toBe("signedIn");
  });

  it("tries each key if a token has no key id", async () => {
    const sets = await Promise.all([other, known].map(async (pair) => JSON.parse(await keySet(pair, "")).keys[0]));
    writeFileSync(join(directory, "two.json"), JSON.stringify({ keys: sets }));
    const own = { "sasl.oauthbearer.jwks.endpoint.url": pathToFileURL(join(directory, "two.json")).href };
    const nameless = (pair: KeyPair) => new SignJWT(CLAIMS).setProtectedHeader({ alg: "ES256" }).sign(pair.privateKey);
    expect((await signInBy(messageWith(await nameless(known)), own)).step.kind).toBe("signedIn");
    const { step } = await signInBy(messageWith(await nameless(await generateKeyPair("ES256"))), own);
    expect(logged(step)).toMatch(/signature verification failed/);
  });

  it("accepts a token that expired within the allowed clock skew", async () => {
    expect((await signInBy(messageWith(await token({ exp: NOW - 29 })))).step.kind).toBe("signedIn");
  });

  it("rejects impersonation", async () => {
    const { step } = await signInBy(messageWith(await token(), "a=bob"));
    expect(logged(step)).toBe('user "alice" requested a different authorization id');
  });

  it("rejects malformed and truncated messages", async () => {
    const whole = messageWith(await token());
    const cuts = Array.from({ length: whole.length }, (_, length) => whole.slice(0, length));
    const odd = ["n,,\x01\x01", `${whole}\x01`, whole.replace("Bearer", "Basic"), messageWith("a b"), "\x01"];
    for (const message of [...cuts, ...odd]) {
      const step = await send(authenticatorWith(settings).begin("OAUTHBEARER", users), message);
      expect(logged(step), JSON.stringify(message)).toBe("malformed OAUTHBEARER message");
    }
    expect((await signInBy(messageWith("x".repeat(500_000)))).step).toMatchObject(INVALID);
  });
});

function encoded(part: object): string {
  return Buffer.from(JSON.stringify(part)).toString("base64url");
}

async function unsigned(): Promise<string> {
  return `${encoded({ alg: "none" })}.${encoded(CLAIMS)}.`;
}

/** A verifier that treats the public key as an HMAC secret would accept this token. */
async function signedWithSecret(): Promise<string> {
  const secret = Buffer.from(await keySet(known));
  return new SignJWT(CLAIMS).setProtectedHeader({ alg: "HS256", kid: "1" }).sign(secret);
}

describe("keys from a server", () => {
  let server: Server;
  let url: string;
  let reply: { status: number; body: string };
  let fetchCount = 0;

  beforeAll(async () => {
    server = createServer((_request, response) => {
      fetchCount++;
      response.writeHead(reply.status, { location: "/elsewhere" }).end(reply.body);
    });
    await new Promise<void>((done) => server.listen(0, "127.0.0.1", done));
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/keys`;
  });

  afterAll(() => new Promise((done) => server.close(done)));

  it("are fetched once for many clients", async () => {
    reply = { status: 200, body: await keySet(known) };
    fetchCount = 0;
    const sasl = authenticatorWith({ ...settings, "sasl.oauthbearer.jwks.endpoint.url": url });
    const message = messageWith(await token());
    const steps = await Promise.all([1, 2, 3].map(() => send(sasl.begin("OAUTHBEARER", users), message)));
    expect([steps.map(({ kind }) => kind), fetchCount]).toEqual([["signedIn", "signedIn", "signedIn"], 1]);
  });

  it.each([
    ["refuses", 500, ""],
    ["redirects", 302, ""],
    ["sends something other than keys", 200, "<html>"],
    ["sends too much", 200, "x".repeat(1024 * 1024 + 1)],
  ])("cause a retriable rejection if the server %s", async (_what, status, body) => {
    reply = { status, body };
    const warnings: string[] = [];
    const logger = { warn: (message: string) => void warnings.push(message) };
    // Signed first, so that the client shares the first fetch however long signing takes.
    const message = messageWith(await token());
    const sasl = authenticatorWith({ ...settings, "sasl.oauthbearer.jwks.endpoint.url": url }, logger);
    const step = await send(sasl.begin("OAUTHBEARER", users), message);
    expect(step).toMatchObject({
      kind: "refused",
      mayRetry: true,
      reason: expect.stringMatching(/cannot fetch the token signing keys/),
    });
    expect(warnings).toEqual([expect.stringMatching(/cannot fetch the token signing keys/)]);
  });
});

const HANDLER = "oauthbearer.sasl.server.callback.handler.class";
const PACKAGE = "org.apache.kafka.common.security.oauthbearer";
const login = (options: string) => ({
  "oauthbearer.sasl.jaas.config": `${PACKAGE}.OAuthBearerLoginModule required ${options};`,
});

describe("keys from an HTTPS server", () => {
  it("are accepted only if the truststore in sasl.jaas.config has the server's CA", async () => {
    const ca = issue({ subject: ["CN=ca"], isAuthority: true });
    const { key, certificate: cert } = issue({ subject: ["CN=localhost"], issuer: ca });
    const body = await keySet(known);
    const server = createHttpsServer({ key, cert }, (_request, response) => response.end(body));
    await new Promise<void>((done) => server.listen(0, "localhost", done));
    onTestFinished(() => void server.close());
    const own = { "sasl.oauthbearer.jwks.endpoint.url": `https://localhost:${(server.address() as AddressInfo).port}` };
    const trusting = login(`ssl.truststore.certificates="${ca.certificate.replace(/\s+/g, " ")}"`);
    const message = messageWith(await token());
    expect((await signInBy(message, { ...own, ...trusting })).step).toMatchObject({ kind: "signedIn" });
    expect((await signInBy(message, own)).step).toMatchObject({ kind: "refused", mayRetry: true });
  });

  it("need a readable truststore at startup", async () => {
    const own = {
      "sasl.oauthbearer.jwks.endpoint.url": "https://localhost/keys",
      ...login('ssl.truststore.location="/gone"'),
    };
    const security = {
      protocol: "SASL_PLAINTEXT",
      settings: new Map(Object.entries({ ...settings, ...own })),
    } as const;
    const logger = { debug() {}, info() {}, warn() {}, error() {} };
    const tools = { clock: { nowMs: () => NOW_MS, monotonicMs: () => 0 }, logger, fetchesKeys: false };
    await expect(openListenerGuard({ name: "APP", security }, tools)).rejects.toThrow(
      "listener APP: oauthbearer.sasl.jaas.config: ssl.truststore.location=/gone: the file does not exist",
    );
  });
});

describe("unsigned tokens", () => {
  const enabled = { "sasl.enabled.mechanisms": "OAUTHBEARER" };
  const forTests = login('unsecuredLoginStringClaim_sub="node"');
  const outcome = (own: Record<string, string>, claims: object) => {
    const jwt = `${encoded({ alg: "none" })}.${encoded({ ...CLAIMS, ...claims })}.`;
    return send(authenticatorWith({ ...enabled, ...own }).begin("OAUTHBEARER", users), messageWith(jwt));
  };

  it.each([forTests, { [HANDLER]: `${PACKAGE}.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler` }])(
    "are accepted, with a warning, after %j",
    async (own) => {
      const warnings: string[] = [];
      authenticatorWith({ ...enabled, ...own }, { warn: (message) => void warnings.push(message) });
      expect(warnings).toEqual([expect.stringContaining("any client can authenticate as any user")]);
      expect(await outcome(own, { exp: NOW + 0.5 })).toMatchObject({ principal: "User:alice", endsAtMs: NOW_MS + 500 });
      for (const exp of [NOW - 1, undefined]) expect(await outcome(own, { exp })).toMatchObject(INVALID);
    },
  );

  it("follow Kafka's validator options", async () => {
    const own = login(
      'unsecuredValidatorPrincipalClaimName="email" unsecuredValidatorRequiredScope="a b" ' +
        'unsecuredValidatorScopeClaimName="scp" unsecuredValidatorAllowableClockSkewMs="3000"',
    );
    expect(await outcome(own, { email: "e", scp: ["b", "a"], exp: NOW - 2 })).toMatchObject({ principal: "User:e" });
    expect(await outcome(own, { email: "e", scp: "a" })).toMatchObject(INVALID);
  });

  it("are rejected by a listener with a JWKS endpoint", async () => {
    expect(await outcome({ ...settings, ...forTests }, {})).toMatchObject(INVALID);
  });

  it.each([
    login(""),
    { ...forTests, "sasl.oauthbearer.expected.audience": "kafka" },
    { ...forTests, [HANDLER]: `${PACKAGE}.secured.OAuthBearerValidatorCallbackHandler` },
  ])("do not stand in for a forgotten JWKS endpoint with %j", (own) => {
    expect(() => authenticatorWith({ ...enabled, ...own })).toThrow(/jwks.endpoint.url: set it to/);
  });
});
