/*
 * Keeps SCRAM users equal to the configuration that created them, such as the variables of a container.
 *
 * Every node states its users in the metadata, as salted credentials. A node that has a password can check it against
 * the other statements, and so learns whether all nodes have the same one.
 *
 * Invariants:
 * - A credential changes only when all registered nodes with an opinion on it agree. A node without the configuration
 *   has none. A stale node thus delays a change, but cannot undo one or lock anyone out.
 * - Only a change of the configuration is applied. What an operator does with `chronik users` lasts until the next one.
 * - A user that was created or deleted by other means is left alone.
 * - The configured password also works with PLAIN, but not once an operator has deleted the user or given it another.
 */
import { nextTurn, type Task } from "@chronik/wal/internal";
import type { ManagedUser, ManagedUsers } from "../../config/index.ts";
import {
  type AccessChange,
  agreedNames,
  deletionCount,
  hasHadUsers,
  LEVELS,
  type MetadataImage,
  readCredential,
  recordAgreement,
  replacementCount,
  scramCredentialFrom,
  stateUsers,
  storedForm,
  type UserStatement,
  userAgreement,
  userStatement,
  withTokenRemovals,
} from "../../metadata/index.ts";
import type { Hashing, Logger } from "../../ports.ts";
import type { AccessPlan, AccessPlanner } from "./access-reconciler.ts";

export interface ManagedUsersOptions {
  readonly nodeId: number;
  readonly managed: ManagedUsers | undefined;
  readonly hashing: Hashing;
  readonly logger: Logger;
}

const NOTHING: AccessPlan = { changes: [] };

export class ManagedUsersPlanner implements AccessPlanner {
  readonly pauseMs = 0;
  readonly #options: ManagedUsersOptions;
  /** By the name of the credential. */
  readonly #users: ReadonlyMap<string, ManagedUser>;
  /** The results of {@link #matches}, each of which takes milliseconds. */
  readonly #matched = new Map<string, boolean>();
  readonly #logged = new Set<string>();

  constructor(options: ManagedUsersOptions) {
    this.#options = options;
    this.#users = new Map(options.managed?.users.map((user) => [`${user.mechanism}/${user.name}`, user]));
  }

  inputs({ access, nodes, featureLevel }: MetadataImage): readonly unknown[] {
    return [access.scramCredentials, nodes, featureLevel];
  }

  *plan(image: MetadataImage): Task<AccessPlan> {
    // A statement would make the cluster look as if its first users had been created.
    if (image.featureLevel < LEVELS.safeDefaults || !hasHadUsers(image)) return NOTHING;
    const { nodeId, managed, logger } = this.#options;
    const statements = [...image.nodes.keys()].sort((a, b) => a - b).map((id) => userStatement(image, id));
    if (managed === undefined && statements.every((each) => each === undefined)) return NOTHING;
    if (!(yield* this.#isStated(userStatement(image, nodeId))))
      return { changes: [stateUsers(nodeId, this.#statement())] };
    if (managed === undefined) return NOTHING;
    const changes: AccessChange[] = [];
    for (const name of new Set([...this.#users.keys(), ...(managed.isComplete ? agreedNames(image) : [])])) {
      yield* nextTurn();
      changes.push(...this.#reconcile(image, name, statements));
    }
    const onCommitted = () => {
      for (const { key, value } of changes.filter(({ key }) => key.includes("/"))) {
        logger.info(`a credential was ${value === null ? "deleted" : "set"} to match the configuration`, {
          credential: key,
        });
      }
    };
    return { changes: withTokenRemovals(image, changes), onCommitted };
  }

  /**
   * Returns the configured users whose SCRAM user was deleted or has another password.
   *
   * A credential that is still the agreed one does not count. It differs only while the nodes are restarted with a new
   * password, and until the last one is, PLAIN clients could use neither password on the nodes that have the new one.
   */
  supersededUsers(image: MetadataImage): readonly ManagedUser[] {
    const isReplaced = ([name]: readonly [string, ManagedUser]) => {
      const current = image.access.scramCredentials.get(name)!;
      return current !== userAgreement(image, name)?.credential && !this.#matches(name, current);
    };
    return [...Map.groupBy(this.#users, ([, user]) => user.name)].flatMap(([user, entries]) => {
      const existing = entries.filter(([name]) => image.access.scramCredentials.has(name));
      const isSuperseded =
        existing.length > 0
          ? existing.some(isReplaced)
          : deletionCount(image, user) + replacementCount(image, user) > 0;
      return isSuperseded ? entries.map(([, each]) => each) : [];
    });
  }

  #reconcile(image: MetadataImage, name: string, statements: readonly (UserStatement | undefined)[]): AccessChange[] {
    const current = image.access.scramCredentials.get(name);
    const agreement = userAgreement(image, name);
    // This is how the first users, and those of earlier releases, become managed.
    if (current !== undefined && !agreement?.isManaged && this.#matches(name, current)) {
      return [recordAgreement(name, { credential: current, isManaged: true })];
    }
    if (agreement !== undefined && this.#matches(name, agreement.credential)) {
      if (!agreement.isManaged && agreement.credential !== null) {
        this.#warnOnce(name, "is ignored, because the user was created, changed or deleted by other means");
      }
      return [];
    }
    if (!statements.every((each) => each !== undefined)) return [];
    const opinions = statements.flatMap(
      ({ credentials, isComplete }) => credentials[name] ?? (isComplete ? [null] : []),
    );
    if (!opinions.every((opinion) => this.#matches(name, opinion))) {
      this.#warnOnce(name, "differs from that of another node, and takes effect once all nodes have the same one");
      return [];
    }
    // Every node chooses the same salt, so that a second proposal changes nothing.
    const credential = opinions[0] ?? null;
    const wasDeleted = agreement === undefined && deletionCount(image, this.#users.get(name)!.name) > 0;
    const mayChange = current === undefined ? !wasDeleted : agreement?.isManaged === true;
    const record = recordAgreement(name, { credential, isManaged: mayChange && credential !== null });
    if (!mayChange || this.#matches(name, current ?? null)) return [record];
    return [record, { kind: "scramCredentials", key: name, value: credential }];
  }

  *#isStated(statement: UserStatement | undefined): Task<boolean> {
    if (statement?.isComplete !== (this.#options.managed?.isComplete ?? false)) return false;
    for (const name of new Set([...this.#users.keys(), ...Object.keys(statement.credentials)])) {
      yield* nextTurn();
      if (!this.#matches(name, statement.credentials[name] ?? null)) return false;
    }
    return true;
  }

  #statement(): UserStatement {
    const { managed, hashing } = this.#options;
    const stored = (user: ManagedUser) => storedForm(scramCredentialFrom(hashing, user.mechanism, user));
    const credentials = Object.fromEntries(Array.from(this.#users, ([name, user]) => [name, stored(user)]));
    return { credentials, isComplete: managed?.isComplete ?? false };
  }

  /** Whether a stored credential has this node's password. Null matches a user that this node does not have. */
  #matches(name: string, stored: string | null): boolean {
    const user = this.#users.get(name);
    if (user === undefined || stored === null) return user === undefined && stored === null;
    const key = `${name} ${stored}`;
    if (!this.#matched.has(key)) {
      const { salt, iterations, storedKey } = readCredential(stored);
      const salted = { salt, iterations, saltedPassword: user.saltPassword(salt, iterations) };
      const own = scramCredentialFrom(this.#options.hashing, user.mechanism, salted);
      this.#matched.set(key, own.storedKey.join() === storedKey.join());
    }
    return this.#matched.get(key)!;
  }

  #warnOnce(credential: string, problem: string): void {
    if (this.#logged.has(credential + problem)) return;
    this.#logged.add(credential + problem);
    this.#options.logger.warn(`the configuration of a SCRAM user ${problem}`, { credential });
  }
}
