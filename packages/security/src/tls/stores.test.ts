import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { openPkcs12 } from "./pkcs12.ts";
import { readKeyStore, readTrustStore } from "./stores.ts";

const path = (name: string) => fileURLToPath(new URL(`../testing/stores/${name}`, import.meta.url));
const pem = (name: string) => readFileSync(path(name), "utf8");
const tools = { readPkcs12: async (bytes: Uint8Array, password: string) => openPkcs12(bytes, password) };
const keyStore = (settings: Record<string, string>) => readKeyStore(new Map(Object.entries(settings)), tools);
const trustStore = (settings: Record<string, string>) => readTrustStore(new Map(Object.entries(settings)), tools);

describe("a keystore", () => {
  it.each([
    ["PEM", { "ssl.keystore.location": path("keystore.pem") }],
    ...["openssl3", "openssl-legacy", "java17", "java-legacy"].map((name) => [
      `PKCS12 from ${name}`,
      { "ssl.keystore.location": path(`${name}.p12`), "ssl.keystore.password": "store-secret" },
    ]),
  ] as [string, Record<string, string>][])("%s yields the original key and chain", async (_, settings) => {
    const store = await keyStore(settings);
    const expected = await keyStore({ "ssl.keystore.location": path("keystore.pem") });
    expect(store?.key.equals(expected!.key)).toBe(true);
    expect(store?.chain.map(({ fingerprint256 }) => fingerprint256)).toEqual(
      expected?.chain.map(({ fingerprint256 }) => fingerprint256),
    );
    expect(store?.chain.map(({ subject }) => subject)).toEqual(["CN=localhost", "O=Größe\\, Inc\nCN=Test CA"]);
    expect(store?.warnings).toEqual([]);
  });

  it("can be inline in the settings, on a single line, and with an encrypted key", async () => {
    const [, key, chain] = /^(.*?END ENCRYPTED PRIVATE KEY-+\n)(.*)$/s.exec(pem("encrypted.pem"))!;
    for (const written of [(text: string) => text, (text: string) => text.replaceAll("\n", " ")]) {
      const settings = {
        "ssl.keystore.type": "PEM",
        "ssl.keystore.key": written(key!),
        "ssl.keystore.certificate.chain": written(chain!),
      };
      expect(await keyStore({ ...settings, "ssl.key.password": "key-secret" })).toMatchObject({ file: null });
      await expect(keyStore(settings)).rejects.toThrow("ssl.keystore.key: the key is encrypted; set ssl.key.password");
      await expect(keyStore({ ...settings, "ssl.key.password": "x" })).rejects.toThrow(
        "ssl.key.password: cannot decrypt the key of ssl.keystore.key",
      );
    }
  });

  it.each([
    ["not-there", "the file does not exist"],
    ["", "it is a directory, not a file"],
    ["make.sh", "the file is neither PEM nor PKCS12"],
    ["ca.pem", "there is no private key in it"],
    [
      "truststore.jks",
      `JKS files are not supported; convert it: keytool -importkeystore -srckeystore ${path("truststore.jks")} ` +
        `-destkeystore ${path("truststore.p12")} -deststoretype PKCS12`,
    ],
  ])("rejects %j: %s", async (name, words) => {
    const location = path(name);
    await expect(keyStore({ "ssl.keystore.location": location })).rejects.toThrow(
      `ssl.keystore.location=${location}: ${words}`,
    );
  });

  it("names the setting for a wrong password or a key that does not match the certificate", async () => {
    const location = path("java17.p12");
    await expect(keyStore({ "ssl.keystore.location": location })).rejects.toThrow(
      "ssl.keystore.password: must be set: the file has a password",
    );
    await expect(keyStore({ "ssl.keystore.location": location, "ssl.keystore.password": "x" })).rejects.toThrow(
      `ssl.keystore.password: wrong password for ${location}`,
    );
    const settings = { "ssl.keystore.key": pem("keystore.pem"), "ssl.keystore.certificate.chain": pem("ca.pem") };
    await expect(
      keyStore({ ...settings, "ssl.keystore.key": pem("keystore.pem").split("-----BEGIN CERT")[0]! }),
    ).rejects.toThrow("ssl.keystore.certificate.chain: the private key does not belong to the certificate");
  });
});

describe("a truststore", () => {
  it.each(["java17", "java-legacy", "openssl3"])("can be PKCS12 from %s, without a key", async (name) => {
    const location = path(`truststore-${name}.p12`);
    const store = await trustStore({ "ssl.truststore.location": location, "ssl.truststore.password": "store-secret" });
    const [expected] = (await trustStore({ "ssl.truststore.certificates": pem("ca.pem") }))!.certificates;
    expect(store).toMatchObject({ file: location, certificates: [{ fingerprint256: expected!.fingerprint256 }] });
  });

  it("may be absent, but not empty", async () => {
    expect(await trustStore({ "ssl.truststore.location": "" })).toBeUndefined();
    await expect(trustStore({ "ssl.truststore.certificates": "x" })).rejects.toThrow(
      "ssl.truststore.certificates: there is no certificate in it",
    );
  });
});
