import { type AnyApi, electLeaders, metadata } from "@chronik/kafka-protocol";
import { expect, it, vi } from "vitest";
import type { Logger, RequestContext } from "../../ports.ts";
import { Audit } from "./audit.ts";
import { ALLOWS_ALL } from "./authorized.ts";

it("logs both of two denials whose principal and resource name differ only in where one ends", () => {
  const info = vi.fn();
  const audit = new Audit({ clock: { monotonicMs: () => 0 }, logger: { info } as unknown as Logger }, ALLOWS_ALL);
  const deny = (principal: string, name: string) => {
    const context = { principal, clientHost: "host", clientId: "client" } as RequestContext;
    audit.denied(metadata, context, { operation: "describe", type: "topic", name });
  };
  const between = "\nhost\ndescribe\ntopic\n";
  deny(`User:a${between}b`, "c");
  deny("User:a", `b${between}c`);
  expect(info).toHaveBeenCalledTimes(2);
});

function changesOf(api: AnyApi, request: object, response: object): Record<string, string>[] {
  const info = vi.fn();
  const audit = new Audit({ clock: { monotonicMs: () => 0 }, logger: { info } as unknown as Logger }, ALLOWS_ALL);
  audit.changed(api, { principal: "User:a", clientHost: "host" } as RequestContext, request, response);
  return info.mock.calls.map(([, fields]) => fields);
}

function elected(count: number): object {
  const partitionResult = Array.from({ length: count }, (_, partitionId) => ({ partitionId, errorCode: 0 }));
  return { replicaElectionResults: [{ topic: "t", partitionResult }] };
}

it("names every change of a large request, in numbered lines", () => {
  const lines = changesOf(electLeaders, { electionType: 0 }, elected(41));
  expect(lines).toMatchObject(["1/3", "2/3", "3/3"].map((part) => ({ principal: "User:a", part })));
  expect(lines.flatMap(({ changed }) => changed!.split("; "))).toEqual(
    Array.from({ length: 41 }, (_, at) => `t-${at}`),
  );
});

it("marks an unclean election", () => {
  expect(changesOf(electLeaders, { electionType: 1 }, elected(1))).toMatchObject([
    { changed: "t-0 (unclean election)" },
  ]);
});
