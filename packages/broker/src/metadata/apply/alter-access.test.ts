import { expect, it } from "vitest";
import type { AccessChange } from "../access.ts";
import { EMPTY_IMAGE, type MetadataImage } from "../image.ts";
import { decodeSnapshot, encodeSnapshot } from "../snapshot-codec.ts";
import { applyAlterAccess } from "./alter-access.ts";

function altered(image: MetadataImage, ...changes: AccessChange[]): MetadataImage {
  return applyAlterAccess(image, { kind: "alterAccess", changes }).image;
}

it("sets, replaces and removes entries of each kind independently", () => {
  const one = altered(
    EMPTY_IMAGE,
    { kind: "acls", key: "a", value: "1" },
    { kind: "clientQuotas", key: "a", value: "2" },
    { kind: "acls", key: "b", value: "3" },
  );
  expect([...one.access.acls]).toEqual(
    expect.arrayContaining([
      ["a", "1"],
      ["b", "3"],
    ]),
  );
  const two = altered(one, { kind: "acls", key: "a", value: null }, { kind: "acls", key: "b", value: "4" });
  expect([...two.access.acls]).toEqual([["b", "4"]]);
  expect(two.access.clientQuotas).toBe(one.access.clientQuotas);
  expect(altered(two, { kind: "acls", key: "none", value: null })).toBe(two);
});

it("changes nothing if a user that must be new has a credential, even for another mechanism", () => {
  const image = altered(EMPTY_IMAGE, { kind: "scramCredentials", key: "SCRAM-SHA-256/alice", value: "{}" });
  const changes: AccessChange[] = [{ kind: "scramCredentials", key: "SCRAM-SHA-512/alice", value: "{}" }];
  const command = { kind: "alterAccess", changes, newUsers: ["bob", "alice"] } as const;
  const outcome = applyAlterAccess(image, command);
  expect(outcome.image).toBe(image);
  expect(outcome.result.message).toBe("user alice exists");
  expect(applyAlterAccess(EMPTY_IMAGE, command).result.error).toBe(0);
});

it("includes every entry in snapshots", () => {
  const image = altered(
    EMPTY_IMAGE,
    { kind: "delegationTokens", key: "t", value: "" },
    { kind: "scramCredentials", key: "user", value: "{}" },
  );
  const { access } = decodeSnapshot(encodeSnapshot({ image, appliedRequests: [] })).image;
  expect(Object.entries(access).map(([kind, entries]) => [kind, [...entries]])).toEqual([
    ["acls", []],
    ["scramCredentials", [["user", "{}"]]],
    ["clientQuotas", []],
    ["delegationTokens", [["t", ""]]],
    ["mirrored", []],
  ]);
});
