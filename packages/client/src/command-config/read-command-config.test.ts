import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { STORES } from "@chronik/credentials/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { PLAINTEXT } from "../client-settings.ts";
import { type ConnectionOverrides, readCommandConfig } from "./read-command-config.ts";
import { registrySettings } from "./registry-settings.ts";

const JAAS =
  'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="al" password="s3cret";';
const SASL = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=";

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "command-config-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

function read(text: string, overrides?: ConnectionOverrides) {
  const file = join(directory, "client.properties");
  writeFileSync(file, text);
  return readCommandConfig(file, overrides);
}

/** Returns the client's first SASL message. */
async function firstMessage(text: string, overrides?: ConnectionOverrides): Promise<string> {
  const { sasl } = (await read(text, overrides)).settings;
  return Buffer.from(sasl!.begin().next().value!).toString();
}

describe("the schema registry settings", () => {
  const settingsOf = async (text: string) => registrySettings((await read(text)).properties);

  it("have Confluent's names", async () => {
    const text = `schema.registry.url=https://a, https://b
      basic.auth.credentials.source=USER_INFO
      basic.auth.user.info=al:p:w
      schema.registry.ssl.truststore.location=${STORES}ca.pem`;
    expect((await read(text)).warnings).toEqual([]);
    expect(await settingsOf(text)).toEqual({
      urls: ["https://a", "https://b"],
      credentials: { username: "al", password: "p:w" },
      tls: expect.objectContaining({ presentsCertificate: false }),
    });
    expect((await settingsOf("schema.registry.bearer.auth.token=t")).credentials).toEqual({ token: "t" });
  });

  it.each([
    ["basic.auth.user.info=s3cret", /basic.auth.user.info: must be user:password$/],
    ["schema.registry.ssl.truststore.location=/not/there", /^schema.registry.ssl.truststore.location/],
  ])("reject %s", (text, message) => expect(settingsOf(text)).rejects.toThrow(message));
});

describe("the --command-config file", () => {
  it("may be empty or contain only irrelevant properties", async () => {
    const nothing = { settings: PLAINTEXT, servers: null, warnings: [], properties: expect.anything() };
    expect(await read("")).toEqual(nothing);
    expect(await read("retries=3\nacks=all\nmax.poll.records=5\nssl.truststore.location=/not/there")).toEqual(nothing);
  });

  it("sets the bootstrap servers and request settings", async () => {
    const text = "bootstrap.servers=a:1, [::1]:2\nclient.id = billing \nrequest.timeout.ms=5000";
    expect(await read(text)).toMatchObject({
      settings: { clientId: "billing", requestTimeoutMs: 5000 },
      servers: [
        { host: "a", port: 1 },
        { host: "::1", port: 2 },
      ],
    });
  });

  it("produces warnings for ignored properties", async () => {
    const { warnings } = await read("ssl.truststore.pasword=x\nconfig.providers=y");
    expect(warnings).toEqual([
      expect.stringMatching(/line 1: ssl.truststore.pasword has no effect: .*did you mean ssl.truststore.password\?/),
      expect.stringMatching(/line 2: config.providers has no effect: chronik does not support it/),
    ]);
  });

  it.each([
    [`${SASL}PLAIN\n${JAAS.replace("jaas", "jass")}`, "sasl.jass.config"],
    [`security.protocol=SASL_PLAINTEXT\nsasl.mechanisms=PLAIN\n${JAAS}`, "sasl.mechanisms"],
    [`security.protocol=SSL\nssl.keystore.location=${STORES}encrypted.pem\nssl.key.pasword=s3cret`, "ssl.key.pasword"],
    ["bootstrap.servers=SASL_PLAINTEXT://host:9092\nsasl.password=s3cret", "sasl.password"],
    ["security.protocol=SSL\nssl.keystore.key=-----BEGIN PRIVATE KEY-----\nMIIEs3cret", "line 3: this line"],
  ])("names the ignored properties in an error, without their values: %#", async (text, name) => {
    const message = await read(text).then(String, (error: Error) => error.message);
    expect(message).toContain(`${name} has no effect`);
    expect(message).not.toContain("s3cret");
  });

  it("configures TLS keystores and truststores", async () => {
    const trust = `security.protocol=ssl\nssl.truststore.location=${STORES}ca.pem\n`;
    expect((await read(trust)).settings.tls).toMatchObject({ verifiesHost: true, presentsCertificate: false });
    const more = `ssl.endpoint.identification.algorithm=\nssl.enabled.protocols=TLSv1.3\nssl.keystore.location=${STORES}encrypted.pem\nssl.key.password=key-secret`;
    expect((await read(trust + more)).settings.tls).toMatchObject({ verifiesHost: false, presentsCertificate: true });
  });

  it("configures credentials for each SASL mechanism", async () => {
    expect(await firstMessage(`${SASL}PLAIN\n${JAAS}`)).toBe("\0al\0s3cret");
    expect(await firstMessage(`${SASL}SCRAM-SHA-512\n${JAAS}`)).toMatch(/^n,,n=al,r=.{32}$/);
    const token = join(directory, "token");
    writeFileSync(token, "a.b.c\n");
    const options = 'sasl.jaas.config=X required extension_cluster="c1"';
    const file = `sasl.oauthbearer.token.endpoint.url=${pathToFileURL(token)}`;
    const expected = "n,,\x01auth=Bearer a.b.c\x01cluster=c1\x01\x01";
    expect(await firstMessage(`${SASL}OAUTHBEARER\n${options};\n${file}`)).toBe(expected);
    expect(await firstMessage(`${SASL}OAUTHBEARER\n${options} oauth.access.token="a.b.c";`)).toBe(expected);
    writeFileSync(token, "\ufeffa.b.c\r\n", "utf16le");
    expect(await firstMessage(`${SASL}OAUTHBEARER\n${options};\n${file}`)).toBe(expected);
  });

  it.each([
    ["security.protocol=TLS", /security.protocol: must be one of PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL/],
    ["request.timeout.ms=soon", /request.timeout.ms: must be a positive integer/],
    ["bootstrap.servers=localhost", /bootstrap.servers: "localhost" is not host:port/],
    [
      "security.protocol=SSL\nssl.truststore.location=gone.pem",
      /ssl.truststore.location=gone.pem: the file does not exist/,
    ],
    ["security.protocol=SSL\nssl.enabled.protocols=SSLv3", /ssl.enabled.protocols: SSLv3 is not one of TLSv1, /],
    ["security.protocol=SSL\nssl.endpoint.identification.algorithm=x", /must be https, or empty/],
    ["security.protocol=SASL_SSL", /sasl.mechanism: must be PLAIN, SCRAM-SHA-256, /],
    [`${SASL}GSSAPI`, /sasl.mechanism: must be PLAIN/],
    [`${SASL}PLAIN`, /sasl.jaas.config: must specify a username and a password: org.apache.kafka.*PlainLoginModule/],
    [`${SASL}PLAIN\n${JAAS.slice(0, -1)}`, /sasl.jaas.config: there is no semicolon/],
    [`${SASL}OAUTHBEARER`, /sasl.oauthbearer.token.endpoint.url: must be the URL of a token file/],
    ["client.id=\\u12", /line 1: \\u must be followed/],
  ])("is rejected with a one-sentence error: %j", async (text, words) => {
    const rejected = read(text);
    await expect(rejected).rejects.toThrow(words);
    await expect(rejected).rejects.toMatchObject({
      name: "UsageError",
      message: expect.not.stringContaining("s3cret"),
    });
  });
});

describe("command-line settings", () => {
  const at = (protocol: string) => ({ bootstrapServer: [{ host: "a", port: 1, protocol }] });
  const user = { saslUsername: "bo", saslPassword: " pw" };

  it("use TLS and SASL if any source asks for them", async () => {
    const uses = async (text: string, overrides: ConnectionOverrides) => {
      const { tls, sasl } = (await read(text, overrides)).settings;
      return [tls !== null, sasl?.mechanism ?? null];
    };
    expect(await uses("", at("PLAINTEXT"))).toEqual([false, null]);
    expect(await uses("security.protocol=PLAINTEXT", at("SSL"))).toEqual([true, null]);
    expect(await uses("security.protocol=SSL", { ...at("PLAINTEXT"), tls: false })).toEqual([true, null]);
    expect(await uses("bootstrap.servers=a:1,SSL://b:1", {})).toEqual([true, null]);
    expect(await uses("", { tlsCa: `${STORES}ca.pem` })).toEqual([true, null]);
    expect(await uses("", { ...at("SASL_SSL"), ...user })).toEqual([true, "SCRAM-SHA-256"]);
    expect(await uses("", { ...user, saslMechanism: "plain" })).toEqual([false, "PLAIN"]);
  });

  it("replace the credentials in the file", async () => {
    expect(await firstMessage(`${SASL}PLAIN\n${JAAS}`, user)).toBe("\0bo\0 pw");
    expect(await firstMessage(`${SASL}PLAIN\n${JAAS}`, { saslPassword: "new" })).toBe("\0al\0new");
  });

  it.each<[string, ConnectionOverrides, RegExp]>([
    ["", at("SASL_SSL"), /^SASL authentication needs a user name and a password/],
    [`${SASL}PLAIN\n${JAAS}`, { saslUsername: "bo" }, /^SASL authentication needs/],
    ["", { ...user, saslMechanism: "GSSAPI" }, /^--sasl-mechanism must be/],
    ["", { tlsCa: "/not/there" }, /^--tls-ca.*does not exist/],
    ["", { tlsCa: "" }, /^--tls-ca must name a file/],
    ["", { tlsKey: "key.pem" }, /add --tls-cert/],
    ["", { tlsCert: `${STORES}ca.pem` }, /^--tls-cert.*no private key/],
  ])("are rejected if incomplete (%#)", async (text, overrides, message) => {
    await expect(read(text, overrides)).rejects.toMatchObject({
      name: "UsageError",
      message: expect.stringMatching(message),
    });
  });
});
