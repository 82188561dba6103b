import { Scope } from "@chronik/wal/internal";
import { MIN_ISR } from "../../config/index.ts";
import { findOpenedListener, type MetadataLog, unsharedSettings } from "../../metadata/index.ts";
import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
import { DiskReport } from "../duties/disk-report.ts";
import { Registration, type RegistrationOptions } from "../duties/registration.ts";
import type { Quorum } from "../quorum/quorum.ts";
import type { NodeMemory } from "../raft/node-memory.ts";
import { rememberElsewhere } from "../raft/remember-elsewhere.ts";
import { reportRemoval } from "./quorum.ts";

/** What a node tells the controller about its logs. */
export interface LogReport
  extends Pick<
    RegistrationOptions,
    "stoppedIncarnation" | "unsyncedReplicas" | "truncatedReplicas" | "failedReplicas"
  > {
  /** Returns the number of partitions that this node leads. */
  readonly ledCount: () => number;
}

interface RegistrationInputs {
  readonly metadata: MetadataLog;
  readonly quorum: Quorum;
  readonly memory: NodeMemory;
  readonly logs: LogReport;
}

export interface RegistrationSubsystem extends Subsystem {
  readonly registration: Registration;
  readonly diskReport: DiskReport;
}

/** Keeps the cluster's record of this node, and this node's record of the cluster, up to date. */
export function registrationSubsystem(node: NodeContext, inputs: RegistrationInputs): RegistrationSubsystem {
  const { metadata, memory, logs } = inputs;
  const scope = new Scope(node.ports.timers);
  const diskReport = new DiskReport({ ...node.options, ...node.ports, scope, metadata, ledCount: logs.ledCount });
  const registration = makeRegistration(node, inputs);
  return {
    registration,
    diskReport,
    onMetadata: (change) => rememberElsewhere(memory, change, change.delta),
    whileOpen(lifetime) {
      lifetime.keep(registration);
      lifetime.onEnd(() => scope.close());
    },
  };
}

function makeRegistration(node: NodeContext, { metadata, quorum, memory, logs }: RegistrationInputs): Registration {
  const { ports, options, config, onFailure } = node;
  return new Registration({
    nodeId: options.nodeId,
    incarnation: options.incarnation,
    directoryId: options.directoryId,
    rack: options.rack,
    ...(options.machine !== undefined && options.machine !== options.nodeId && { machine: options.machine }),
    minInsyncReplicas: Number(unsharedSettings(config.stated).get(MIN_ISR)),
    stated: config.stated,
    controller: options.peering.address,
    directoryStarts: memory.starts,
    earlierDirectoryIds: options.earlierDirectoryIds ?? [],
    ...logs,
    metadata,
    clock: ports.clock,
    timers: ports.timers,
    logger: ports.logger,
    onReplaced: (error) => onFailure("replaced", error),
    mayRegister() {
      const problem = findOpenedListener(metadata.image, options);
      if (problem !== null) onFailure("openListener", new Error(problem));
      return problem === null;
    },
    hasVote: () => quorum.hasVote(),
    onRemoved: () => reportRemoval(node),
  });
}
