import type { RegistrySettings, TlsSettings } from "@chronik/client";
import { expect, it } from "vitest";
import { reachableUrl } from "./built-in-registry.ts";
import { type ClusterAccess, registryAccess } from "./registry-access.ts";

const USER = { username: "alice", password: "secret" };
const sasl = { httpCredentials: () => USER } as unknown as ClusterAccess["sasl"];
const TLS = {} as TlsSettings;
const NONE: RegistrySettings = { urls: [], credentials: null, tls: null };

it.each([
  ["https://kafka.example:8081", "KAFKA.example", TLS, true],
  ["https://[::1]:8081", "localhost", TLS, true],
  ["http://127.0.0.1:8081", "localhost", null, true],
  ["http://127.0.0.1:8081", "localhost", TLS, false],
  ["http://kafka.example:8081", "kafka.example", null, false],
  ["https://other.example:8081", "kafka.example", TLS, false],
  ["https://localhost:8081", "kafka.example", TLS, false],
  ["http://127.0.0.1.example:8081", "127.0.0.1", null, false],
  ["https://bob:pw@kafka.example:8081", "kafka.example", TLS, false],
])("decides whether %s gets the credentials of %s", (url, host, tls, isSent) => {
  const { credentials } = registryAccess(new URL(url), NONE, { sasl, tls, hosts: [host] });
  expect(credentials).toEqual(isSent ? USER : undefined);
});

it("sends the credentials in the properties file only to the registry that the file names", () => {
  const own = { ...NONE, urls: ["https://a.example", "https://b.example/"], credentials: { token: "t" } };
  const sentTo = (url: string) => registryAccess(new URL(url), own, { sasl: null, tls: null, hosts: [] }).credentials;
  expect(sentTo("https://b.example")).toEqual({ token: "t" });
  expect([sentTo("http://b.example"), sentTo("https://c.example")]).toEqual([undefined, undefined]);
});

it.each([
  ["https://0.0.0.0:8081", "kafka.example", "https://kafka.example:8081/"],
  ["http://[::]:80", "fd00::1", "http://[fd00::1]/"],
  ["http://10.0.0.1:8081", "kafka.example", "http://10.0.0.1:8081/"],
  ["http://127.0.0.1:8081", "localhost", "http://localhost:8081/"],
  ["http://127.0.0.1:8081", "kafka.example", undefined],
  ["", "localhost", undefined],
])("locates a registry that is bound to %j on the broker %s", (bound, host, url) => {
  expect(reachableUrl(bound, host)?.href).toBe(url);
});
