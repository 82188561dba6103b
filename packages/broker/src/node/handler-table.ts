import { addBackupHandlers, type BackupService } from "../backup/index.ts";
import { addControllerHandlers, finalizeOnUse, type ReplicaConditionSource } from "../controller/index.ts";
import type { GroupCoordinator, ShareOffsetSources } from "../groups/index.ts";
import { addGroupHandlers } from "../groups/index.ts";
import { describeHealthHandler, describeLogDirsHandler } from "../health/index.ts";
import { brokerOn, LEVELS } from "../metadata/index.ts";
import type { AddPartitions } from "../partitions/index.ts";
import { addPartitionHandlers, DiskFetches } from "../partitions/index.ts";
import { describeQueueHandler, listDelayedJobsHandler, listUnfinishedJobsHandler } from "../queues/index.ts";
import type { Handler } from "../requests/index.ts";
import {
  apiVersionsHandler,
  inParts,
  saslAuthenticateHandler,
  saslHandshakeHandler,
  withLegacyEncodings,
} from "../requests/index.ts";
import type { Scheduler } from "../schedule/index.ts";
import type { AddHandlers } from "../security/index.ts";
import { addSecurityHandlers, authorized, authorizerOf, bypassForOwnRequests } from "../security/index.ts";
import type { ShareDelivery } from "../share/index.ts";
import { addShareHandlers } from "../share/index.ts";
import type { EndTransaction, TransactionCoordinator } from "../transactions/index.ts";
import { addTransactionHandlers, TransactionsOffered } from "../transactions/index.ts";
import type { CoordinatorDirectories } from "./find-coordinator.ts";
import { findCoordinatorHandler } from "./find-coordinator.ts";
import type { NodeServices } from "./services.ts";

/** The coordinators of this node. */
export interface Coordinators {
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  readonly links: TransactionPaths;
  readonly scheduler: Scheduler;
  /** Default: backup is off. */
  readonly backup?: BackupService | null;
  readonly shareGroups: ShareOffsetSources & { readonly delivery: ShareDelivery };
}

/** The connections between partitions and transaction coordinators. */
export interface TransactionPaths {
  /** The coordinators on all nodes. */
  readonly coordinators: AddPartitions;
  /** The partitions that this node leads. */
  readonly partitions: EndTransaction;
}

/**
 * Builds the table of handlers by API key. Only these APIs are advertised. Each handler is wrapped in its rule from
 * `security/authorization/`. Legacy encodings are translated before any rule runs.
 */
export function handlerTable(
  services: NodeServices & { readonly replicaConditions: ReplicaConditionSource },
  { groups, transactions, links, shareGroups, scheduler, backup = null }: Coordinators,
  directories: Omit<CoordinatorDirectories, "offered" | "self" | "hasShareGroups">,
): ReadonlyMap<number, Handler> {
  const { image, options, ports } = services;
  const table = new Map<number, Handler>();
  const finalizing = finalizeOnUse(services, { hasBackup: backup !== null, protocolOf: (id) => groups.protocolOf(id) });
  const add: AddHandlers = (...handlers) => {
    // The table needs a common type. The session passes each handler only requests of its own API.
    for (const handler of handlers as readonly Handler[]) {
      table.set(handler.api.key, finalizing(inParts(handler, ports.timers)));
    }
  };
  const offered = new TransactionsOffered({ image, clock: ports.clock, logger: ports.logger });
  const disk = new DiskFetches(ports.timers);
  add(apiVersionsHandler(table, services), saslHandshakeHandler, saslAuthenticateHandler);
  addSecurityHandlers(add, services);
  addControllerHandlers(add, services, authorizerOf(services));
  addPartitionHandlers(add, services, { coordinators: links.coordinators, disk, schedules: scheduler });
  add(describeQueueHandler(services, { scheduler, delivery: shareGroups.delivery }));
  add(listDelayedJobsHandler(services, scheduler), listUnfinishedJobsHandler(services, shareGroups.delivery));
  addBackupHandlers(add, backup?.operations ?? null);
  add(describeLogDirsHandler(services), describeHealthHandler(services, authorizerOf(services)));
  addTransactionHandlers(add, services, { transactions, offered, partitions: links.partitions });
  addShareHandlers(add, services, { delivery: shareGroups.delivery, disk });
  addGroupHandlers(add, services, { groups, shareOffsets: shareGroups });
  const self = (listener: string) => brokerOn(image(), listener, options.nodeId);
  const hasShareGroups = () => image().featureLevel >= LEVELS.shareGroups;
  add(findCoordinatorHandler({ ...directories, offered, self, hasShareGroups }));
  const handlers = new Map([...table].sort(([a], [b]) => a - b));
  return withLegacyEncodings(bypassForOwnRequests(handlers, authorized(handlers, services)));
}
