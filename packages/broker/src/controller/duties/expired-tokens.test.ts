import { Scope } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { delegationTokenIds, issueToken, renewToken } from "../../metadata/delegation-tokens.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { removeExpiredTokens } from "./expired-tokens.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

const HOUR_MS = 3_600_000;

it("removes expired tokens, and the remains of a token renewed after its deletion", () => {
  const time = new VirtualTime();
  const metadata = new FakeMetadata();
  const issuedAtMs = time.nowMs();
  const changes = [HOUR_MS / 2, HOUR_MS, 3 * HOUR_MS].flatMap((lifetimeMs, index) => {
    const owner = "User:alice";
    const expiresAtMs = issuedAtMs + lifetimeMs;
    return issueToken(`t${index}`, {
      owner,
      requester: owner,
      renewers: [],
      issuedAtMs,
      maxMs: expiresAtMs,
      expiresAtMs,
    });
  });
  metadata.cluster.do({ kind: "alterAccess", changes: [...changes, renewToken("gone", issuedAtMs + 9 * HOUR_MS)] });
  const scope = new Scope(time);
  scope.run(removeExpiredTokens({ metadata, time, logger: new FakeLogger(), intervalMs: HOUR_MS }));
  const left = () => [...delegationTokenIds(metadata.image)].sort();
  time.advance(HOUR_MS);
  metadata.commit();
  // The second token may just have been renewed, so it must stay.
  expect(left()).toEqual(["t1", "t2"]);
  time.advance(HOUR_MS);
  metadata.commit();
  expect(left()).toEqual(["t2"]);
  scope.close();
  time.advance(9 * HOUR_MS);
  expect(metadata.proposed).toEqual([]);
});
