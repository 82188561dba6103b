import type { Logger } from "@chronik/broker";
import { type Holder, issue } from "@chronik/credentials/testing";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { ListenerTls } from "./listener-tls.ts";

const DAY_MS = 86_400_000;

beforeEach(
  () => void vi.useFakeTimers({ now: Date.UTC(2030, 0, 1), toFake: ["Date", "setInterval", "clearInterval"] }),
);
afterEach(() => void vi.useRealTimers());

const settingsOf = ({ key, certificate }: Holder) =>
  new Map([
    ["ssl.keystore.type", "PEM"],
    ["ssl.keystore.key", key],
    ["ssl.keystore.certificate.chain", certificate],
  ]);
const valid = (fromDay: number, toDay: number) => settingsOf(issue({ subject: ["CN=node"], fromDay, toDay }));

async function open(settings: ReadonlyMap<string, string>) {
  const warnings: string[] = [];
  const warn = (message: string) => void warnings.push(message);
  const logger: Logger = { debug() {}, info() {}, warn, error: warn };
  const security = { protocol: "SSL", settings } as const;
  const tls = await ListenerTls.open({ listener: "SSL", security, logger, pollIntervalMs: DAY_MS });
  onTestFinished(() => tls.close());
  return { tls, warnings };
}

it.each([
  [-334, 31, 0],
  [-336, 29, 1],
  [-19, 11, 0],
  [-21, 9, 1],
  [-1, 1, 0],
  [-3, -2, 1],
])("a certificate that is valid from day %i to day %i causes %i warnings at startup", async (from, to, count) => {
  expect((await open(valid(from, to))).warnings).toHaveLength(count);
});

it("warns once a day, also after the expiry, until the listener is closed", async () => {
  const { tls, warnings } = await open(valid(-2, 1.5));
  expect(warnings).toEqual([]);
  vi.advanceTimersByTime(2 * DAY_MS);
  tls.close();
  vi.advanceTimersByTime(DAY_MS);
  expect(warnings).toEqual([
    "listener SSL: its certificate (CN=node) expires at 2030-01-02T12:00:00Z; renew it",
    "listener SSL: its certificate (CN=node) expired at 2030-01-02T12:00:00Z; renew it",
  ]);
});

it("warns on reload, and stops once the certificate is renewed", async () => {
  const { tls, warnings } = await open(valid(-1, 365));
  await tls.reload(valid(-360, 5));
  await tls.reload(valid(-1, 365));
  vi.advanceTimersByTime(DAY_MS);
  expect(warnings).toEqual([expect.stringContaining("expires at 2030-01-06")]);
});
