import { expect, test } from "vitest";
import type { Output } from "../output.ts";
import { type ConfigFlags, setConfigsCommand } from "./config-commands.ts";

test.each([
  ["log.level=debug", { broker: 1 }, "--broker-logger 1 root=DEBUG"],
  ["log4j.rootLogger=DEBUG", { broker: 0 }, "--broker-logger 0 root=DEBUG"],
  ["root=DEBUG", { cluster: true }, "--broker-logger <node> root=DEBUG"],
])("rejects %s for %j, which would change no log level", async (pair, flags, hint) => {
  await expect(setConfigsCommand([pair], flags as ConfigFlags, {} as Output)).rejects.toThrow(hint);
});
