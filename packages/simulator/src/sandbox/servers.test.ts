/** @module-tag long */
import { createServer } from "node:http";
import { expect, test } from "vitest";
import { simulate } from "../index.ts";

test("an accepted connection has IP addresses", async () => {
  await simulate({
    seeds: 1,
    faults: false,
    processes: {
      api() {
        createServer(({ socket }, response) => {
          response.end(`${socket.remoteAddress} ${socket.localAddress}:${socket.localPort}`);
        }).listen(3000);
      },
    },
    requests: { all: { to: "api", input: [{ path: "/" }] } },
    check: ({ requests }) => expect(requests("all")[0]!.response).toBe("127.0.0.1 127.0.0.1:3000"),
  });
});
