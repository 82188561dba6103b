import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { Cluster } from "./cluster.ts";

it("tries and reports an address once, however often it is known", async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const cluster = new Cluster([1, 2].map(() => ({ host: "127.0.0.1", port })));
  const message = await cluster.describe([]).then(String, (error: Error) => error.message);
  expect(message.match(/127\.0\.0\.1:\d+/g)).toEqual([`127.0.0.1:${port}`]);
});
