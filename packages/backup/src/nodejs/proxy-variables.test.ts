import { expect, it } from "vitest";
import { proxyFor } from "./proxy-variables.ts";

function proxyOf(url: string, env: NodeJS.ProcessEnv): string | undefined {
  const { protocol, hostname, port } = new URL(url);
  return proxyFor({ protocol, hostname, port: port === "" ? undefined : Number(port) }, env)?.url;
}

it("selects the variable by the protocol, and prefers lowercase", () => {
  const env = { https_proxy: "lower:1", HTTPS_PROXY: "upper:1", http_proxy: "", HTTP_PROXY: "https://plain:1" };
  expect(proxyOf("https://store.test", env)).toBe("http://lower:1");
  expect(proxyOf("http://store.test", env)).toBe("https://plain:1");
  expect(proxyOf("https://store.test", { HTTP_PROXY: "plain:1", ALL_PROXY: "socks5://all:1" })).toBeUndefined();
});

it.each([
  ["localhost:9000", "", true],
  ["bucket.localhost", "", true],
  ["127.1.2.3", "", true],
  ["[::1]:9000", "", true],
  ["store.test", "", false],
  ["store.test", "*", true],
  ["bucket.store.test", "other.test, Store.test", true],
  ["bucket.store.test", "*.store.test", true],
  ["store.test", ".store.test", true],
  ["restore.test", "store.test", false],
  ["store.test", "store.test:443", true],
  ["store.test:9000", "store.test:443", false],
  ["192.0.2.7", "192.0.2.0/24", true],
  ["192.0.2.7", "192.0.2.8,2.7,192.0.2.0/99,::/0", false],
  ["[2001:db8::1]:9000", "[2001:db8::1]:9000", true],
  ["[2001:db8::1]", "2001:db8::/32", true],
])("reaches %s with NO_PROXY=%s directly: %s", (host, NO_PROXY, isDirect) => {
  expect(proxyOf(`https://${host}`, { HTTPS_PROXY: "proxy:1", NO_PROXY }) === undefined).toBe(isDirect);
});

it.each(["socks5://user:hunter2@proxy", "http://hunter2:1/x@proxy", "http://user:hunter2%@proxy", "user:hunter2@"])(
  "rejects the proxy %s without repeating it",
  (HTTPS_PROXY) => {
    expect(() => proxyOf("https://store.test", { HTTPS_PROXY })).toThrow(/^HTTPS_PROXY must be (?!.*hunter2)/);
  },
);
