import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { decodeStore } from "./decode-store.ts";
import type { EncodedStore } from "./store-contents.ts";
import { readKeyStore, readTrustStore } from "./stores.ts";

const path = (name: string) => fileURLToPath(new URL(`../testing/stores/${name}`, import.meta.url));
const pem = (name: string) => readFileSync(path(name), "utf8");
const tools = { decodeStore: async (store: EncodedStore) => decodeStore(store) };
const keyStore = (settings: Record<string, string>) => readKeyStore(new Map(Object.entries(settings)), tools);
const trustStore = (settings: Record<string, string>) => readTrustStore(new Map(Object.entries(settings)), tools);

const withPasswords = (name: string, store: string, key = "") => ({
  "ssl.keystore.location": path(name),
  "ssl.keystore.password": store,
  "ssl.key.password": key,
});

describe("a keystore", () => {
  it.each([
    ["PEM", { "ssl.keystore.location": path("keystore.pem") }],
    ...["openssl3", "openssl-legacy", "java17", "java-legacy"].map((name) => [
      `PKCS12 from ${name}`,
      { "ssl.keystore.location": path(`${name}.p12`), "ssl.keystore.password": "store-secret" },
    ]),
    ["JKS with a key password", withPasswords("keystore.jks", "store-secret", "key-secret")],
    ["JKS declared as PKCS12", { ...withPasswords("keystore.jks", "", "key-secret"), "ssl.keystore.type": "PKCS12" }],
    ["PKCS12 declared as JKS", { ...withPasswords("java17.p12", "store-secret"), "ssl.keystore.type": "JKS" }],
    ["PKCS12 with a key password", withPasswords("key-password.p12", "store-secret", "key-secret")],
    ["PKCS12 with a key password that keytool ignored", withPasswords("java17.p12", "store-secret", "key-secret")],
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
    ["make.sh", "the file is not PEM, PKCS12 or JKS"],
    ["ca.pem", "there is no private key in it"],
    ["truststore.jks", "there is no private key in it"],
  ])("rejects %j: %s", async (name, words) => {
    const location = path(name);
    await expect(keyStore({ "ssl.keystore.location": location })).rejects.toThrow(
      `ssl.keystore.location=${location}: ${words}`,
    );
  });

  it.each(
    pem("encrypted-keys.pem")
      .split(/^(?=PBE-)/m)
      .map((key) => [key.split("\n")[0]!, key]),
  )("can have a key that is encrypted with %s", async (_, key) => {
    const expected = await keyStore({ "ssl.keystore.location": path("keystore.pem") });
    const settings = { "ssl.keystore.key": key, "ssl.keystore.certificate.chain": expected!.chain.join("") };
    expect((await keyStore({ ...settings, "ssl.key.password": "key-secret" }))?.key.equals(expected!.key)).toBe(true);
    await expect(keyStore({ ...settings, "ssl.key.password": "x" })).rejects.toThrow(
      "ssl.key.password: cannot decrypt",
    );
  });

  it("with several aliases yields the first key whose certificate is valid", async () => {
    const store = await keyStore(withPasswords("aliases.jks", "store-secret"));
    expect(store).toMatchObject({ chain: [{ subject: "CN=valid" }], warnings: [] });
  });

  it.each([
    ["keystore.jks", "", "", /^ssl.keystore.password: must be set/],
    ["keystore.jks", "wonder", "key-secret", /^ssl.keystore.password: wrong password for .*keystore.jks$/],
    ["keystore.jks", "store-secret", "", /^ssl.key.password: must be set: the key "node" in .* has its own password/],
    ["keystore.jks", "store-secret", "wonder", /^ssl.key.password: wrong password for the key "node" in /],
    ["key-password.p12", "store-secret", "", /^ssl.key.password: must be set/],
    ["key-password.p12", "store-secret", "wonder", /^ssl.key.password: wrong password/],
    ["ed25519.jks", "store-secret", "", /"node" is not an RSA, EC or DSA key.*convert it: keytool -importkeystore/],
  ])("explains why %s does not open with %j and %j", async (name, store, key, message) => {
    const opening = keyStore(withPasswords(name, store, key));
    await expect(opening).rejects.toThrow(message);
    await expect(opening).rejects.not.toThrow(/wonder|-secret/);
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

  it("can be JKS, whose password is optional but must be right", async () => {
    const open = (name: string, password: string) =>
      trustStore({ "ssl.truststore.location": path(name), "ssl.truststore.password": password });
    const ca = { subject: expect.stringContaining("CN=Test CA") };
    expect(await open("truststore.jks", "store-secret")).toMatchObject({ certificates: [ca] });
    expect(await open("truststore.jks", "")).toMatchObject({ certificates: [ca] });
    await expect(open("truststore.jks", "x")).rejects.toThrow("ssl.truststore.password: wrong password");
    // As in Java, the issuers of a key's certificate are not trusted.
    expect(await open("keystore.jks", "store-secret")).toMatchObject({ certificates: [{ subject: "CN=localhost" }] });
  });

  it("is rejected if it is a truncated JKS file", () => {
    const bytes = readFileSync(path("truststore.jks")).subarray(0, 14);
    const decoded = decodeStore({ format: "JKS", bytes, password: "", keyPassword: null });
    expect(decoded).toEqual({ failure: "unreadable", message: "it is truncated" });
  });

  it("may be absent, but not empty", async () => {
    expect(await trustStore({ "ssl.truststore.location": "" })).toBeUndefined();
    await expect(trustStore({ "ssl.truststore.certificates": "x" })).rejects.toThrow(
      "ssl.truststore.certificates: there is no certificate in it",
    );
  });
});
