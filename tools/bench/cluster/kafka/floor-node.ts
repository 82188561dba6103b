/*
 * One node of the floor: the least that Node.js processes must do for a durable, replicated produce request. A node
 * forwards its clients' requests to its peers, and responds once it and all peers have written them durably.
 * It neither parses nor validates them, and could not recover them.
 *
 * It prints its client port and its peer port, and then reads the peer ports of the other nodes from standard input.
 */
import { once } from "node:events";
import { constants, openSync, write, writeSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { encodeResponse } from "@chronik/kafka-protocol";
import { tuneV8 } from "../../../../apps/server/src/node/v8-tuning.ts";
import { PRODUCE } from "../../../../packages/chaos-cli/src/produce.ts";
import { CORRELATION_ID } from "../../../../packages/chaos-cli/src/wire.ts";
import { readFrames } from "./frames.ts";

const HOST = "127.0.0.1";
const FILE_BYTES = 64 * 1024 * 1024;
const SECTOR_BYTES = 512;
/** This many small requests fit the aligned buffer. */
const GROUP_FRAMES_MAX = 1000;

const body = { responses: [{ name: "floor", partitionResponses: [{ index: 0, errorCode: 0, baseOffset: 0 }] }] };
/** The response to every request: success for one partition. */
const ACCEPTED = Buffer.concat(encodeResponse({ ...PRODUCE, correlationId: CORRELATION_ID, body }));

declare const WebAssembly: { Memory: new (limits: { initial: number }) => { buffer: ArrayBuffer } };

/** A preallocated ring, so that a write changes no file metadata. */
class Journal {
  readonly #aligned = Buffer.from(new WebAssembly.Memory({ initial: 32 }).buffer);
  readonly #fd: number;
  readonly #queue: { readonly frame: Buffer; readonly onDurable: (count: number) => void }[] = [];
  #position = 0;
  #isBusy = false;

  constructor(path: string) {
    this.#fd = openSync(path, constants.O_CREAT | constants.O_WRONLY | constants.O_DIRECT | constants.O_DSYNC);
    for (let size = 0; size < FILE_BYTES;) size += writeSync(this.#fd, this.#aligned);
  }

  /** @param onDurable Called once per group, with the number of its frames that share this callback. */
  append(frame: Buffer, onDurable: (count: number) => void): void {
    this.#queue.push({ frame, onDurable });
    if (!this.#isBusy) setImmediate(() => this.#commit());
    this.#isBusy = true;
  }

  #commit(): void {
    const counts = new Map<(count: number) => void, number>();
    let bytes = 0;
    for (const { frame, onDurable } of this.#queue.splice(0, GROUP_FRAMES_MAX)) {
      this.#aligned.set(frame, bytes);
      bytes += frame.length;
      counts.set(onDurable, (counts.get(onDurable) ?? 0) + 1);
    }
    const length = Math.ceil(bytes / SECTOR_BYTES) * SECTOR_BYTES;
    write(this.#fd, this.#aligned, 0, length, this.#position, (error, written) => {
      if (written !== length) throw error ?? new Error(`wrote only ${written} of ${length} bytes`);
      this.#position = (this.#position + length) % (FILE_BYTES - this.#aligned.length);
      for (const [onDurable, count] of counts) onDurable(count);
      this.#isBusy = this.#queue.length > 0;
      if (this.#isBusy) setImmediate(() => this.#commit());
    });
  }
}

// As a node does, so that the setting does not count as the broker's merit.
tuneV8();
const journal = new Journal(process.argv[2]!);
const followers: Socket[] = [];
const unsent: Buffer[] = [];
/** The client of each request that has no response yet, oldest first. */
const clients: Socket[] = [];
/** For each replica, how many of those requests it has written. */
const written: number[] = [];

/** Returns the function that counts the new replica's writes. */
function addReplica(): (count: number) => void {
  const index = written.push(0) - 1;
  return (count) => {
    written[index]! += count;
    const committed = Math.min(...written);
    for (const replica of written.keys()) written[replica]! -= committed;
    for (const client of clients.splice(0, committed)) client.write(ACCEPTED);
  };
}

const onLocalWrite = addReplica();

function forward(): void {
  const bytes = Buffer.concat(unsent.splice(0));
  for (const follower of followers) follower.write(bytes);
}

function lead(client: Socket): void {
  readFrames(client, (frame) => {
    clients.push(client);
    if (unsent.push(frame) === 1) setImmediate(forward);
    journal.append(frame, onLocalWrite);
  });
}

/** Acknowledges each frame with one byte. */
function follow(leader: Socket): void {
  const acknowledge = (count: number): void => void leader.write(".".repeat(count));
  readFrames(leader, (frame) => journal.append(frame, acknowledge));
}

const servers = [lead, follow].map((serve) => createServer(serve).listen(0, HOST));
await Promise.all(servers.map((server) => once(server, "listening")));
console.log(JSON.stringify(servers.map((server) => (server.address() as AddressInfo).port)));
process.stdin.on("data", (line) => {
  for (const port of JSON.parse(String(line)) as number[]) {
    const onWrite = addReplica();
    followers.push(connect({ host: HOST, port, noDelay: true }).on("data", ({ length }) => onWrite(length)));
  }
  console.log("ready");
});
// Exit when the parent process does.
process.stdin.on("end", () => process.exit());
