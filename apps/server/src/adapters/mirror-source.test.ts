import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { metadata } from "@chronik/kafka-protocol";
import { expect, it, onTestFinished } from "vitest";
import { mirrorSource } from "./mirror-source.ts";

it("names the ignored properties of a mirror's file when the source closes the connection", async () => {
  const directory = mkdtempSync(join(tmpdir(), "mirror-settings-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const commandConfig = join(directory, "kafka.properties");
  writeFileSync(commandConfig, "security.protcol=SSL\n");
  const server = createServer((socket) => socket.once("data", () => socket.end()));
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };

  const connection = mirrorSource({ servers: [], commandConfig }).connect(address);
  const outcome = await new Promise((resolve) => connection.request(metadata, { topics: [] }, {}, resolve));
  expect(String(outcome)).toContain("security.protcol has no effect");
});
