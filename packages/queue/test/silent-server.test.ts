import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { Queue } from "@chronik/queue";
import { expect, it, onTestFinished } from "vitest";

it("names the address if a server accepts the connection and never responds, as Redis does", async () => {
  const server = createServer((socket) => socket.on("error", () => {}).resume()).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const queue = new Queue("jobs", { brokers: [address], callTimeout: 200 });
  onTestFinished(async () => {
    await queue.close(true);
    server.close();
  });
  const message = expect.stringContaining(`0.2 s; if ${address} is not a Kafka broker, check the brokers option`);
  await expect(queue.add(1)).rejects.toMatchObject({ name: "QueueError", retriable: true, message });
  await expect(queue.getJobCounts()).rejects.toMatchObject({ message });
});
