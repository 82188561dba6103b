/** Creates the SCRAM users of another cluster. No request returns their keys, so a client reads them from its disk. */
import type { RequestOf, ResponseInputOf } from "@chronik/kafka-protocol";
import type { importUsers } from "@chronik/kafka-protocol/internal";
import type { Task } from "@chronik/wal/internal";
import {
  hasCredential,
  LEVELS,
  MECHANISM_NAMES,
  mechanismOf,
  scramChanges,
  scramCredential,
  scramProblem,
  storedForm,
  userStatement,
} from "../../metadata/index.ts";
import type { ReplicaServices } from "../../partitions/index.ts";
import { commit, syncMetadata } from "../commit.ts";
import { invalid } from "../error.ts";
import { settingsOf } from "../settings.ts";

type Request = RequestOf<typeof importUsers>;
type User = Request["users"][number];

const KEY_BYTES = { "SCRAM-SHA-256": 32, "SCRAM-SHA-512": 64 } as const;

export function* addUsers(services: ReplicaServices, request: Request): Task<ResponseInputOf<typeof importUsers>> {
  const { dryRun, sourceClusterId, users } = request;
  yield* syncMetadata(services);
  const image = services.image();
  if (image.featureLevel < LEVELS.safeDefaults) {
    throw invalid("this needs this version on every node, and a finalized upgrade; see chronik features");
  }
  const mirrored = settingsOf(image)?.sourceClusterId ?? sourceClusterId;
  if (mirrored !== sourceClusterId) {
    throw invalid(`they are from cluster ${sourceClusterId.slice(0, 300)}, but the mirror's source is ${mirrored}`);
  }
  if (new Set(users.map(({ name }) => name)).size < users.length) throw invalid("the request names a user twice");
  const results = users.map((user) => {
    const reason = problemOf(user);
    return { name: user.name, outcome: reason === null ? outcomeOf(services, user) : "unsupported", reason };
  });
  const added = users.filter((_, at) => results[at]!.outcome === "new");
  if (!dryRun && added.length > 0) {
    const changes = added.flatMap(({ name, credentials }) =>
      credentials.flatMap((credential) => scramChanges(mechanismOf(credential.mechanism)!, name, credential)),
    );
    yield* commit(services, { kind: "alterAccess", changes, newUsers: added.map(({ name }) => name) });
  }
  return { users: results };
}

/** A credential for a further mechanism would give an existing user a second password, so it is not added either. */
function outcomeOf({ image, ports }: ReplicaServices, { name, credentials }: User): string {
  const isStated = (nodeId: number) =>
    MECHANISM_NAMES.some((mechanism) => userStatement(image(), nodeId)?.credentials[`${mechanism}/${name}`]);
  const hasPlainPassword = new Set(ports.listenerSettings?.plainPasswords?.(name)).size > 0;
  if (hasPlainPassword || [...image().nodes.keys()].some(isStated)) return "configured";
  if (!hasCredential(image(), name)) return "new";
  const isStored = (credential: User["credentials"][number]) => {
    const stored = scramCredential(image(), mechanismOf(credential.mechanism)!, name);
    return stored !== undefined && storedForm(stored) === storedForm(credential);
  };
  return credentials.every(isStored) ? "same" : "existing";
}

function problemOf({ name, credentials }: User): string | null {
  if (name === "") return "the user name is empty";
  const mechanisms = new Set(credentials.map(({ mechanism }) => mechanism));
  if (mechanisms.size < Math.max(1, credentials.length)) return "a user needs one credential per mechanism";
  for (const { mechanism: type, storedKey, serverKey, ...salting } of credentials) {
    const mechanism = mechanismOf(type);
    if (mechanism === undefined) return `unknown SCRAM mechanism ${type}`;
    const bytes = KEY_BYTES[mechanism];
    if (storedKey.length !== bytes || serverKey.length !== bytes) return `a key of ${mechanism} needs ${bytes} bytes`;
    const problem = salting.salt.length === 0 ? "the salt is empty" : scramProblem(name, salting);
    if (problem !== null) return problem;
  }
  return null;
}
