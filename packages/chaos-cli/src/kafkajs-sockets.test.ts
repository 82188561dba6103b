import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import type { ISocketFactoryArgs } from "kafkajs";
import { expect, it, onTestFinished } from "vitest";
import { KafkaJsSockets } from "./kafkajs-sockets.ts";

it("closes the open sockets, and lets no retry open another", async () => {
  const server = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const args = {
    host: "127.0.0.1",
    port: (server.address() as AddressInfo).port,
    onConnect() {},
  } as ISocketFactoryArgs;
  const sockets = new KafkaJsSockets();
  const socket = sockets.factory(args);
  await once(socket, "connect");
  const failed = once(socket, "error");
  sockets.close();
  await failed;
  expect(socket.destroyed).toBe(true);
  expect(() => sockets.factory(args)).toThrow("the client is closed");
});
