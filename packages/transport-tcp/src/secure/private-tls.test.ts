import { connect as connectPlain, createServer as createPlainServer, type Server, type Socket } from "node:net";
import { type ConnectionOptions, connect, createServer, type TLSSocket } from "node:tls";
import { afterEach, describe, expect, test } from "vitest";
import { PAIR } from "../../test/certificates.ts";
import { eventually } from "../../test/eventually.ts";
import { missingPrivateTls, rawSocketOf, sendAlert, useSecureContext } from "./private-tls.ts";

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});

/** Both ends of a connection, and the sockets that its server got. */
async function secured(options: ConnectionOptions = {}) {
  const tls = createServer(PAIR);
  const sockets: Socket[] = [];
  const ends: TLSSocket[] = [];
  tls.on("secureConnection", (socket) => ends.push(socket.on("error", () => {})));
  const listener: Server = createPlainServer((socket) => {
    sockets.push(socket);
    tls.emit("connection", socket);
  });
  await new Promise<void>((resolve) => listener.listen(0, "127.0.0.1", resolve));
  const { port } = listener.address() as { port: number };
  const errors: (string | undefined)[] = [];
  const client = connect({ port, host: "127.0.0.1", ca: PAIR.cert, ...options });
  client.on("error", ({ code }: NodeJS.ErrnoException) => errors.push(code));
  const other = connectPlain({ port, host: "127.0.0.1" });
  closing.push(
    () => listener.close(),
    () => client.destroy(),
    () => other.destroy(),
  );
  await eventually(() => ends.length === 1 && sockets.length === 2);
  return { tls, sockets, socket: ends[0]!, errors };
}

/** Simulates a Node.js version that lacks these fields. */
function without<Of extends object>(whole: Of, ...names: string[]): Of {
  return new Proxy(whole, {
    get: (of, name) => (names.includes(String(name)) ? undefined : Reflect.get(of, name, of)),
    has: (of, name) => !names.includes(String(name)) && Reflect.has(of, name),
  });
}

test("this Node.js version has all the private fields that are used", async () => {
  const { tls, socket } = await secured();
  expect(missingPrivateTls(tls, socket)).toEqual([]);
});

describe("without the private fields,", () => {
  test("what is missing is named", async () => {
    const { tls, socket } = await secured();
    const missing = missingPrivateTls(without(tls, "_sharedCreds"), without(socket, "_parent", "_handle"));
    expect(missing.map((line) => line.split(":")[0])).toEqual([
      "Server._sharedCreds",
      "TLSSocket._parent",
      "TLSSocket._handle.receive",
    ]);
  });

  test("a server still uses the context that it is given", async () => {
    const { tls } = await secured();
    expect(() => useSecureContext(without(tls, "_sharedCreds"), { ...PAIR, cert: "none" })).toThrow();
    expect(() => useSecureContext(without(tls, "_sharedCreds"), PAIR)).not.toThrow();
  });

  test("the socket under a connection is found by its address", async () => {
    const { sockets, socket } = await secured();
    const raw = rawSocketOf(socket, sockets);
    expect(sockets).toContain(raw);
    expect(rawSocketOf(without(socket, "_parent"), sockets)).toBe(raw);
    expect(rawSocketOf(without(socket, "_parent", "remotePort"), sockets)).toBeUndefined();
  });

  test("there is no alert", async () => {
    const { socket } = await secured();
    expect(() => sendAlert(without(socket, "_handle"))).not.toThrow();
  });
});

test("the other side gets an alert", async () => {
  const { socket, errors } = await secured();
  sendAlert(socket);
  await eventually(() => errors.length > 0);
  expect(errors[0]).toMatch(/ALERT/);
});
