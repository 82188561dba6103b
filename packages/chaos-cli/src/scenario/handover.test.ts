import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { FrameReader } from "@chronik/common/wire";
import {
  apiVersions,
  decodeRequest,
  decodeRequestBody,
  encodeResponse,
  errorCodes,
  fetch,
} from "@chronik/kafka-protocol";
import { expect, it, onTestFinished } from "vitest";
import { watchForHandover } from "./handover.ts";

/**
 * Watches a leader that behaves like Apache Kafka's: it rejects the first fetches of a new topic, and on SIGTERM fails
 * only those waiting fetches that a follower may not serve. Resolves to the check, after the leader has exited.
 */
async function watchKafka(signal: "SIGKILL" | "SIGTERM"): Promise<() => Promise<void>> {
  let earlyFetches = 2;
  const exited = Promise.withResolvers<void>();
  const server = createServer((socket) => {
    const frames = new FrameReader();
    socket.on("close", () => exited.resolve());
    socket.on("data", (bytes: Buffer) => {
      // The client has one request in flight.
      const [frame] = frames.push(bytes);
      if (frame === undefined) return;
      const header = decodeRequest(frame);
      const { apiVersion: version, correlationId } = header;
      if (header.apiKey === apiVersions.key) {
        const body = { errorCode: 0, apiKeys: [{ apiKey: fetch.key, minVersion: 4, maxVersion: 17 }] };
        socket.write(Buffer.concat(encodeResponse({ api: apiVersions, version, correlationId, body })));
        return;
      }
      const respond = (errorCode: number) => {
        const body = { responses: [{ topic: "t", partitions: [{ errorCode }] }] };
        socket.write(Buffer.concat(encodeResponse({ api: fetch, version, correlationId, body })));
      };
      const isEarly = earlyFetches-- > 0;
      const isWaiting = decodeRequestBody(fetch, frame, header).maxWaitMs > 0;
      if (isEarly || (isWaiting && signal === "SIGTERM" && version < 11)) respond(errorCodes.NOT_LEADER_OR_FOLLOWER);
      else if (!isWaiting) respond(errorCodes.NONE);
      if (isWaiting) socket.end();
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const address = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
  const cluster = { access: { bootstrapServers: [] }, address: () => address, waitMsMax: 60_000 };
  const check = await watchForHandover(cluster, { topic: "t", leader: 1, offset: 0 }, new AbortController().signal);
  await exited.promise;
  return check;
}

it("reports a clean shutdown of Apache Kafka", async () => {
  await expect((await watchKafka("SIGTERM"))()).rejects.toThrow("node 1 handed over its leadership");
});

it("accepts a crash, although the leader rejected fetches while it opened the new topic", async () => {
  await expect((await watchKafka("SIGKILL"))()).resolves.toBeUndefined();
});
