import type { ReplicaServices } from "../partitions/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import { checkRegistry } from "./findings.ts";
import { SchemaLogService } from "./schema-log-service.ts";
import { findTopicProblem } from "./schemas-topic.ts";

export interface SchemaLogSubsystem extends Subsystem {
  readonly schemaLog: SchemaLogService;
}

/** The log of the node's schema registry, which also serves the registries of other nodes. */
export function schemaLogSubsystem(services: ReplicaServices): SchemaLogSubsystem {
  const { subjects } = services.ports;
  const schemaLog = new SchemaLogService(services);
  return {
    schemaLog,
    peerHandlers: schemaLog.peerHandlers,
    findings: () =>
      subjects ? checkRegistry(services.options.nodeId, findTopicProblem(services) ?? subjects.problem ?? null) : [],
    whileOpen: (lifetime) => lifetime.keep(schemaLog),
  };
}
