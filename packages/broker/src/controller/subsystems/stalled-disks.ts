import { createFinding } from "../../finding.ts";
import { logMalformed, peerHandler } from "../../peers/index.ts";
import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
import type { Quorum } from "../quorum/quorum.ts";
import type { DiskMonitor, DiskStall } from "../stall/disk-monitor.ts";
import { StallArbiter } from "../stall/stall-arbiter.ts";
import { DISK_PROBE, STALL_REPORT } from "../stall/stall-messages.ts";
import { StallReporter } from "../stall/stall-reporter.ts";
import type { MetadataLogSubsystem } from "./metadata-log.ts";

interface StalledDiskInputs {
  readonly log: MetadataLogSubsystem;
  readonly quorum: Quorum;
  readonly diskMonitor: DiskMonitor;
}

export interface StalledDiskSubsystem extends Subsystem {
  readonly reporter: StallReporter;
}

/** Moves partitions away from a node whose disk has stalled, both as that node and as the controller. */
export function stalledDiskSubsystem({ ports, options }: NodeContext, inputs: StalledDiskInputs): StalledDiskSubsystem {
  const { quorum, diskMonitor: monitor } = inputs;
  const { metadata, loop, proposals } = inputs.log;
  const shared = { ...ports, self: options.nodeId, monitor, addressOf: (node: number) => quorum.addressOf(node) };
  let arbiter: StallArbiter | null = null;
  const reporter = new StallReporter({
    ...shared,
    incarnation: options.incarnation,
    dataDir: options.dataDir,
    image: () => metadata.image,
    raft: () => loop.basicStatus(),
    reportLocally: (report) => arbiter?.received(report),
  });
  monitor.onCheck = () => reporter.report();
  monitor.wantsProbes = () => reporter.isFailedOver;
  proposals.onProposed = (data) => reporter.proposed(data);
  return {
    reporter,
    peerHandlers: [
      peerHandler(STALL_REPORT, {
        onMalformed: logMalformed(ports.logger),
        handle(report, respond) {
          arbiter?.received(report);
          respond(null);
        },
      }),
      peerHandler(DISK_PROBE, {
        handle: (_, respond) => monitor.confirmWritable((isWritable) => respond({ isWritable })),
      }),
    ],
    onMetadata: () => reporter.imageChanged(),
    *findings() {
      const { stall } = reporter;
      if (stall === null) return;
      yield createFinding("stalledDisk", { isLocal: true, message: stall.description, advice: adviceFor(stall) });
    },
    whileOpen: (lifetime) => lifetime.run(monitor.run()),
    whileController(lifetime) {
      arbiter = new StallArbiter({ ...shared, metadata, loop }, lifetime);
      lifetime.onEnd(() => {
        arbiter = null;
      });
    },
  };
}

function adviceFor({ isFailedOver, isRecovering }: DiskStall): string {
  if (isRecovering) return "the node returns automatically; find out why the device stalled";
  const effect = isFailedOver
    ? "Other in-sync replicas lead its partitions, and the node returns automatically when the disk does"
    : "The node keeps its partitions until a majority of the voters and its other in-sync replicas can write";
  return `repair or replace the device. ${effect}`;
}
