import { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import { expect, it, vi } from "vitest";
import { PendingHandshakes } from "./pending-handshakes.ts";

it("keeps the pending handshake of a peer while another host floods the port", () => {
  const handshakes = new PendingHandshakes();
  const arrive = (remoteAddress: string, remotePort: number) => {
    const socket = Object.assign(new EventEmitter(), { remoteAddress, remotePort, destroy: vi.fn() });
    handshakes.add(socket as unknown as Socket);
    return socket;
  };
  const peer = arrive("127.0.0.2", 1);
  const flood = Array.from({ length: 500 }, (_, port) => arrive("127.0.0.3", port));
  expect(peer.destroy).not.toHaveBeenCalled();
  expect(flood.filter(({ destroy }) => destroy.mock.calls.length === 0)).toEqual(flood.slice(-127));
  handshakes.endAll();
  expect(peer.destroy).toHaveBeenCalledOnce();
});
