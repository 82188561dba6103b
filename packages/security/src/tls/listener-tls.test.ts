import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "node:tls";
import type { Logger } from "@chronik/broker";
import { type Holder, issue } from "@chronik/credentials/testing";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ListenerTls } from "./listener-tls.ts";

const authority = issue({ subject: ["CN=authority"], isAuthority: true });
const first = issue({ subject: ["CN=node"], issuer: authority });
const second = issue({ subject: ["CN=node"], issuer: authority });

let directory: string;
let lines: string[];
const closing: (() => void)[] = [];
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-tls-"));
  lines = [];
  closing.push(() => rmSync(directory, { recursive: true }));
});
afterEach(() => {
  for (const close of closing.splice(0).reverse()) close();
});

const file = (name: string) => join(directory, name);
const write = (name: string, { key, certificate }: Holder) => writeFileSync(file(name), key + certificate);

async function open(settings: Readonly<Record<string, string>> = {}) {
  // A poll that is in flight when its test ends must not log into the next one.
  const own = lines;
  const note = (message: string) => void own.push(message);
  const logger: Logger = { debug: note, info: note, warn: note, error: note };
  const all = new Map(Object.entries({ "ssl.keystore.location": file("keystore.pem"), ...settings }));
  const security = { protocol: "SSL", settings: all } as const;
  const tls = await ListenerTls.open({ listener: "SSL", security, logger, pollIntervalMs: 10 });
  closing.push(() => tls.close());
  const server = createServer({ pauseOnConnect: true }, (socket) => tls.handshakes.begin(socket, () => {}));
  await once(server.listen(0, "127.0.0.1"), "listening");
  closing.push(() => server.close());
  const shown = async () => {
    const { port } = server.address() as AddressInfo;
    const client = connect({ port, host: "127.0.0.1", servername: "localhost", ca: authority.certificate });
    await once(client, "secureConnect");
    const certificate = client.getPeerX509Certificate()!.toString();
    client.destroy();
    return certificate;
  };
  return { tls, settings: all, shown };
}

const pem = ({ certificate }: Holder) => certificate.replaceAll("\r", "");

it("reloads a changed certificate file, and keeps the last valid one", async () => {
  write("keystore.pem", first);
  const { shown } = await open();
  expect(await shown()).toBe(pem(first));
  writeFileSync(file("keystore.pem"), second.key);
  await vi.waitFor(() =>
    expect(lines.join()).toMatch(/keeps its current certificates: .*there is no certificate in it/),
  );
  expect(await shown()).toBe(pem(first));
  write("keystore.pem", second);
  await vi.waitFor(async () => expect(await shown()).toBe(pem(second)));
  expect(lines.filter((line) => line.includes("no certificate"))).toHaveLength(1);
});

it("rejects a certificate with another subject unless that is allowed", async () => {
  write("keystore.pem", first);
  const { tls, settings, shown } = await open();
  const other = issue({ subject: ["CN=other"], issuer: authority });
  write("other.pem", other);
  const changed = new Map([...settings, ["ssl.keystore.location", file("other.pem")]]);
  expect(await tls.check(changed)).toMatch(/^listener SSL: the new certificate is for CN=other instead of CN=node; /);
  await tls.reload(changed);
  expect(await shown()).toBe(pem(first));
  await tls.reload(changed.set("ssl.allow.dn.changes", "true"));
  expect(await shown()).toBe(pem(other));
});

it("names the missing or invalid setting", async () => {
  await expect(open()).rejects.toThrow(
    `listener SSL: ssl.keystore.location=${file("keystore.pem")}: the file does not exist`,
  );
  await expect(open({ "ssl.keystore.location": "" })).rejects.toThrow(
    "listener SSL: ssl.keystore.location: must be set",
  );
  write("keystore.pem", first);
  await expect(open({ "ssl.cipher.suites": "TLS_X" })).rejects.toThrow("listener SSL: ssl.cipher.suites: TLS_X is no");
  await expect(open({ "ssl.enabled.protocols": "SSLv3" })).rejects.toThrow(
    "ssl.enabled.protocols: SSLv3 is not one of",
  );
  write("keystore.pem", issue({ subject: ["CN=old"], fromDay: -3, toDay: -2 }));
  await open({ "ssl.cipher.suites": "TLS_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256" });
  expect(lines.join()).toMatch(/^listener SSL: ssl.keystore.location=.*: its certificate expired on /);
});

it.each(["required", "requested"])("rejects ssl.client.auth=%s without a truststore", async (clientAuth) => {
  write("keystore.pem", first);
  await expect(open({ "ssl.client.auth": clientAuth })).rejects.toThrow(
    /^listener SSL: ssl.truststore.location: must be set .* any public CA/,
  );
});

it("does not let a running listener that verifies clients lose its truststore", async () => {
  write("keystore.pem", first);
  const truststore = "ssl.truststore.certificates";
  const { tls, settings } = await open({ "ssl.client.auth": "required", [truststore]: authority.certificate });
  expect(lines).toEqual([]);
  const changed = new Map([...settings, [truststore, ""]]);
  expect(await tls.check(changed)).toContain("ssl.truststore.location: must be set");
  await tls.reload(changed);
  expect(tls.rules.context.ca).toHaveLength(1);
});

it("uses a stored truststore without its missing keystore, and fails if the truststore itself is missing", async () => {
  // The certificate in use has expired, which only causes a warning.
  write("keystore.pem", issue({ subject: ["CN=old"], fromDay: -3, toDay: -2 }));
  const other = issue({ subject: ["CN=other authority"], isAuthority: true });
  writeFileSync(file("old.pem"), authority.certificate);
  const { tls, settings } = await open({ "ssl.client.auth": "required", "ssl.truststore.location": file("old.pem") });
  const stored = new Map(settings)
    .set("ssl.keystore.location", file("missing.pem"))
    .set("ssl.truststore.location", file("new.pem"));
  await expect(tls.requireTruststore(stored)).rejects.toThrow(/truststore that was set dynamically cannot be used/);
  writeFileSync(file("new.pem"), other.certificate);
  void tls.reload(stored);
  await tls.requireTruststore(stored);
  expect(String(tls.rules.context.ca).trim()).toBe(pem(other).trim());
});
