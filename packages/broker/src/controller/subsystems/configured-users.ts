import type { ManagedUser } from "../../config/index.ts";
import { type Metadata, type MetadataImage, tokenPasswords } from "../../metadata/index.ts";
import type { BrokerPorts } from "../../ports.ts";
import type { Lifetime, NodeContext, Subsystem } from "../../subsystem/index.ts";
import { type AccessPlanner, reconcileAccess } from "../duties/access-reconciler.ts";
import { ManagedUsersPlanner } from "../duties/managed-users.ts";
import { plainTokenPlanner } from "../duties/plain-tokens.ts";

export interface ConfiguredUsersSubsystem extends Subsystem {
  /** Called once the node has registered. Calls back when the metadata reflects the node's users. */
  start(done: () => void): void;
}

/**
 * Carries changes of the users in this node's configuration over to the credentials and tokens in the metadata, and
 * changes of their SCRAM credentials over to their PLAIN passwords.
 */
export function configuredUsersSubsystem(
  { ports, options }: NodeContext,
  metadata: Metadata,
): ConfiguredUsersSubsystem {
  const { hashing, logger } = ports;
  const { nodeId, managedUsers: managed } = options;
  const passwords = tokenPasswords(options, ports);
  const users = hashing && new ManagedUsersPlanner({ nodeId, managed, hashing, logger });
  const planners: AccessPlanner[] = [
    ...(users === undefined ? [] : [users]),
    ...(passwords === undefined ? [] : [plainTokenPlanner(nodeId, passwords, ports)]),
  ];
  let registered: Lifetime;
  const onImage = users && plainPasswordUpdater(users, ports);
  return {
    // This runs before the sessions check their credentials against the same change.
    onMetadata: ({ after }) => onImage?.(after),
    whileRegistered(lifetime) {
      registered = lifetime;
    },
    start(done) {
      onImage?.(metadata.image);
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

/** Returns a function that disables the PLAIN passwords of the users that are superseded in an image. */
function plainPasswordUpdater(
  users: ManagedUsersPlanner,
  { listenerSettings, logger }: Pick<BrokerPorts, "listenerSettings" | "logger">,
): (image: MetadataImage) => void {
  let checked: MetadataImage["access"]["scramCredentials"] | undefined;
  let disabled: ReadonlyMap<string, readonly ManagedUser[]> = new Map();
  return (image) => {
    if (image.access.scramCredentials === checked) return;
    checked = image.access.scramCredentials;
    const superseded = Map.groupBy(users.supersededUsers(image), ({ name }) => name);
    const added = [...superseded.keys()].filter((user) => !disabled.has(user));
    if (added.length === 0 && superseded.size === disabled.size) return;
    disabled = superseded;
    listenerSettings?.disablePlainPasswords?.(
      (user, password) => superseded.get(user)?.some((each) => each.hasPassword(password)) ?? false,
    );
    for (const user of added) {
      logger.warn("a PLAIN password is disabled, because its SCRAM user was deleted or has another password", { user });
    }
  };
}
