import { expect, it } from "vitest";
import { holdPort, probeAddress } from "./held-port.ts";

const PURPOSE = { what: "a listener", setting: "a setting" };

it("holds an ephemeral port until it is released, but does not hold a fixed port", async () => {
  const held = await holdPort({ host: "localhost", port: 0 }, PURPOSE);
  const address = { host: "127.0.0.1", port: held.port };
  await expect(probeAddress(address, PURPOSE)).rejects.toThrow(/^a listener: port \d+ is in use/);
  await Promise.all([held.release(), held.release()]);
  expect((await holdPort(address, PURPOSE)).port).toBe(held.port);
  expect(await probeAddress(address, PURPOSE)).toBe(held.port);
});
