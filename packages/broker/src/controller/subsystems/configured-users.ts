import { type Metadata, tokenPasswords } from "../../metadata/index.ts";
import type { Lifetime, NodeContext, Subsystem } from "../../subsystem/index.ts";
import { type AccessPlanner, reconcileAccess } from "../duties/access-reconciler.ts";
import { ManagedUsersPlanner } from "../duties/managed-users.ts";
import { plainTokenPlanner } from "../duties/plain-tokens.ts";

export interface ConfiguredUsersSubsystem extends Subsystem {
  /** Called once the node has registered. Calls back when the metadata reflects the node's users. */
  start(done: () => void): void;
}

/** Carries changes of the users in this node's configuration over to the credentials and tokens in the metadata. */
export function configuredUsersSubsystem(
  { ports, options }: NodeContext,
  metadata: Metadata,
): ConfiguredUsersSubsystem {
  const { hashing, logger } = ports;
  const { nodeId, managedUsers: managed } = options;
  const passwords = tokenPasswords(options, ports);
  const planners: AccessPlanner[] = [
    ...(hashing === undefined ? [] : [new ManagedUsersPlanner({ nodeId, managed, hashing, logger })]),
    ...(passwords === undefined ? [] : [plainTokenPlanner(nodeId, passwords, ports)]),
  ];
  let registered: Lifetime;
  return {
    whileRegistered(lifetime) {
      registered = lifetime;
    },
    start(done) {
      const unsettled = new Set(planners);
      if (unsettled.size === 0) return done();
      for (const planner of planners) {
        const onSettled = () => {
          if (unsettled.delete(planner) && unsettled.size === 0) done();
        };
        registered.run(reconcileAccess({ metadata, logger }, planner, onSettled));
      }
    },
  };
}
