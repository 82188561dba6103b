import { metadata } from "@chronik/kafka-protocol";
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
