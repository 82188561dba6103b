/**
 * Checks compatibility with every earlier release, on the wire and on disk. This version must read what they wrote.
 * It must also write the bytes that they would, except that a command is tagged with a level at which it runs.
 */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { describe, expect, it } from "vitest";
import { decodeProposal } from "../../../broker/src/metadata/proposal-codec.ts";
import { decodeSnapshot } from "../../../broker/src/metadata/snapshot-codec.ts";
import { wire } from "../../../broker/src/metadata/wire.ts";
import { RAFT_DIRECTORY } from "../../../broker/test/raft-log-world.ts";
import { FrameReader } from "../../../transport-tcp/src/frame-reader.ts";
import { decodeHello } from "../../../transport-tcp/src/handshake.ts";
import { decodeRaftMessage } from "../../../transport-tcp/src/raft-codec.ts";
import { decodeReplicationMessage } from "../../../transport-tcp/src/replication-codec.ts";
import { checkCorruption } from "../../src/storage/bitflip-check.ts";
import { sampleDirectory } from "../../src/storage/bitflip-sample.ts";
import { encodeSamples, proposalOf, type RecordedFormats, sampleImage, WRITTEN } from "./formats.ts";
import { COMMANDS, HELLO, RAFT_MESSAGES, REPLICATION_MESSAGES } from "./samples.ts";

const releases = readdirSync(import.meta.dirname).filter((name) => name.endsWith(".json"));

it("recorded releases exist", () => expect(releases).toContain("0.1.0.json"));

describe.each(releases)("%s", (file) => {
  const recorded = JSON.parse(readFileSync(join(import.meta.dirname, file), "utf8")) as RecordedFormats;
  const now = encodeSamples();

  it("its metadata decodes, and ours has the same encoding", () => {
    const decoded = recorded.proposals.map((bytes) => decodeProposal(Uint8Array.fromHex(bytes)));
    expect(decoded).toEqual(COMMANDS.map(proposalOf));
    expect(now.proposals.map(withoutLevel)).toEqual(recorded.proposals.map(withoutLevel));
    expect(decodeSnapshot(Uint8Array.fromHex(recorded.snapshot)).image).toEqual(sampleImage());
    expect(now.snapshot).toBe(recorded.snapshot);
  });

  it("its messages decode, and ours are byte-identical", () => {
    const raft = recorded.raftFrames.map(unframe).map(({ header, payload }) => decodeRaftMessage(header, payload));
    expect(raft).toEqual(RAFT_MESSAGES.map((message) => ({ message, clusterInstanceId: 0 })));
    expect(now.raftFrames).toEqual(recorded.raftFrames);
    const replication = recorded.replicationFrames
      .map(unframe)
      .map(({ header, payload }) => decodeReplicationMessage(header, payload));
    expect(replication).toEqual(REPLICATION_MESSAGES);
    expect(now.replicationFrames).toEqual(recorded.replicationFrames);
  });

  it("its hello is accepted", () => {
    expect(decodeHello(unframe(recorded.hello).header)).toMatchObject(HELLO);
  });

  it("its data directory opens with all its data", () => {
    const scheduler = new SimScheduler(new SeededRandom(1));
    const disk = new SimDisk(scheduler);
    for (const [path, content] of Object.entries(recorded.files)) {
      disk.makeFolder(path.slice(0, path.lastIndexOf("/")));
      disk.open(path, "create").close();
      disk.place(path, gunzipSync(Buffer.from(content, "base64")));
    }
    const sample = { ...sampleDirectory(WRITTEN), disk };
    for (const directory of [RAFT_DIRECTORY, "/data/wal"]) {
      expect(checkCorruption(sample, `${directory}/`, () => {})).toBe("same");
    }
  });
});

function withoutLevel(proposal: string): Uint8Array {
  return wire.Proposal.encode({ ...wire.Proposal.decode(Uint8Array.fromHex(proposal)), featureLevel: 0 }).finish();
}

function unframe(text: string): { header: Uint8Array; payload: Uint8Array } {
  const frames: { header: Uint8Array; payload: Uint8Array }[] = [];
  const reader = new FrameReader({
    frameBytesMax: 1 << 20,
    onFrame: (_, header, payload) => frames.push({ header, payload }),
  });
  expect(reader.push(Uint8Array.fromHex(text))).toBeNull();
  expect(frames).toHaveLength(1);
  return frames[0]!;
}
