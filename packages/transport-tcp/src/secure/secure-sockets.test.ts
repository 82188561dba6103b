import { afterEach, describe, test } from "vitest";
import { eventually, turns } from "../../test/eventually.ts";
import { tcpHandles } from "../../test/tcp-handles.ts";
import { socketsCompliance } from "../testing/index.ts";
import { clusterKey } from "./cluster-key.ts";
import { secureSockets } from "./secure-sockets.ts";

const key = clusterKey("the secret of this test", "test");
const credentialName = "the.secret";

describe.each([
  ["a key", { credentials: { keys: [key] }, credentialName }],
  ["a key and plaintext allowed", { credentials: { keys: [key] }, credentialName, plaintext: true }],
])("TLS with %s complies", (_, options) => {
  afterEach(() => eventually(() => tcpHandles() === 0));

  const sockets = secureSockets(options);
  socketsCompliance({ describe, test }, () => ({
    dialler: sockets,
    acceptor: sockets,
    host: "127.0.0.1",
    until: eventually,
    settle: () => turns(10),
  }));
});
