import { finalizeOnUse } from "../controller/index.ts";
import type { GroupSubsystem } from "../groups/index.ts";
import { brokerOn } from "../metadata/index.ts";
import { type ReplicaServices, withRejectionTracking } from "../partitions/index.ts";
import {
  apiVersionsHandler,
  type Handler,
  inParts,
  intercepted,
  saslAuthenticateHandler,
  saslHandshakeHandler,
} from "../requests/index.ts";
import { type AddHandlers, addSecurityHandlers, authorized, bypassForOwnRequests } from "../security/index.ts";
import type { ShareSubsystem } from "../share/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import type { TransactionSubsystem } from "../transactions/index.ts";
import { findCoordinatorHandler } from "./find-coordinator.ts";

/** The subsystems that FindCoordinator chooses between. */
interface Coordinators {
  readonly groups: GroupSubsystem;
  readonly transactions: TransactionSubsystem;
  readonly share: ShareSubsystem;
}

/**
 * Builds the table of handlers by API key. Only these APIs are advertised. Each handler is wrapped in its rule from
 * `security/authorization/`.
 */
export function handlerTable(
  services: ReplicaServices,
  subsystems: readonly Subsystem[],
  { groups, transactions, share }: Coordinators,
): ReadonlyMap<number, Handler> {
  const { image, options, ports } = services;
  const table = new Map<number, Handler>();
  const finalizing = finalizeOnUse(services);
  const add: AddHandlers = (...handlers) => {
    // The table needs a common type. The session passes each handler only requests of its own API.
    for (const handler of handlers as readonly Handler[]) {
      table.set(handler.api.key, finalizing(inParts(handler, ports.timers)));
    }
  };
  add(apiVersionsHandler(table, services), saslHandshakeHandler, saslAuthenticateHandler);
  addSecurityHandlers(add, services);
  for (const subsystem of subsystems) subsystem.addHandlers?.(add);
  add(
    findCoordinatorHandler({
      groups: groups.directory,
      transactions: transactions.directory,
      shareState: share.directory,
      offered: transactions.offered,
      self: (listener) => brokerOn(image(), listener, options.nodeId),
    }),
  );
  const handlers = new Map([...table].sort(([a], [b]) => a - b));
  const guarded = bypassForOwnRequests(handlers, authorized(handlers, services));
  return intercepted(guarded, ports.intercept && withRejectionTracking(ports.intercept, services.rejections), image);
}
