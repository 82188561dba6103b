import type { ListenerGuard } from "@chronik/security";
import { expect, it } from "vitest";
import { networkMetrics } from "./network-metrics.ts";

it("reports when the certificate of each TLS listener expires, in seconds", () => {
  const guards = [
    { listener: { name: "PLAINTEXT" }, tls: undefined },
    { listener: { name: "SSL" }, tls: { certificate: { validTo: "Jan  1 00:00:00 2030 GMT" } } },
  ] as unknown as ListenerGuard[];
  const metrics = networkMetrics(() => ({
    network: undefined,
    listeners: { guards, connectionCounts: () => new Map(), failedHandshakes: () => new Map() },
  }));
  const expiry = metrics.find(({ name }) => name === "chronik_certificate_expiry_timestamp_seconds")!;
  expect([...expiry.samples()]).toEqual([{ labels: { listener: "SSL" }, value: 1_893_456_000 }]);
});
