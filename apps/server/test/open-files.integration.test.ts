/** @module-tag long */

import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";
import { KafkaClient } from "./kafka-client.ts";

let cwd: string;
const running: ChronikProcess[] = [];
const sockets: Socket[] = [];
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-open-files-"));
});
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const chronik of running.splice(0)) {
    chronik.signal("SIGKILL");
    await chronik.exited();
  }
  rmSync(cwd, { recursive: true });
});

async function start(port: number): Promise<ChronikProcess> {
  const ports = ["--port", `${port}`, "--raft-port", `${port + 100}`, "--admin-port", "0"];
  const many = ["--override", "num.partitions=200", "--override", "offsets.topic.num.partitions=1"];
  const chronik = new ChronikProcess(["start", "--data", join(cwd, "data"), ...ports, ...many], {
    cwd,
    openFilesMax: 150,
  });
  running.push(chronik);
  await chronik.prints("node is ready");
  return chronik;
}

it("a node keeps running and restarts with more clients and partitions than its file limit allows", async () => {
  const port = await findBasePort();
  const chronik = await start(port);
  const client = new KafkaClient(port);
  await eventually("a leader", () => client.findTopic("t"));
  expect(await client.produce("t", "before")).toBe(0);

  for (let count = 0; count < 300; count++) {
    const socket = connect(port, "127.0.0.1").on("error", () => {});
    sockets.push(socket);
    await once(socket, "connect");
  }
  await chronik.prints(/new client connections have to wait: max.connections and ulimit -n allow \d+ connections/);
  for (const socket of sockets.splice(0)) socket.destroy();
  await eventually("a connection slot", async () => (await client.produce("t", "after").catch(() => -1)) === 0);

  chronik.signal("SIGKILL");
  await chronik.exited();
  const again = await start(port);
  expect(await client.consume("t")).toEqual(["before", "after"]);
  await again.prints(/the open file limit is too low: .* Set ulimit -n to \d+ or more/);
  expect(chronik.stdout + again.stdout).not.toMatch(/offline|disk is full|EMFILE/);
});
