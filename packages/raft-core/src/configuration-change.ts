import { isArrayOf } from "./arguments.ts";
import {
  addressOf,
  type Configuration,
  identityOf,
  isJoint,
  isValid,
  isVoter,
  isWitness,
  membersOf,
  sorted,
} from "./configuration.ts";
import type { NodeId } from "./entry.ts";

/**
 * One membership change.
 *
 * - `addVoter`: adds a voter or promotes a learner
 * - `addWitness`: adds a witness; the node must be started with the `witness` option
 * - `addLearner`: adds a learner or demotes a voter
 * - `remove`: removes a member, which is notified if it is reachable
 */
export interface MemberChange {
  readonly kind: "addVoter" | "addWitness" | "addLearner" | "remove";
  readonly node: NodeId;
  /**
   * See {@link MemberIdentity}. Set it for a new member or one that has none yet. If omitted, a member keeps its
   * identity.
   */
  readonly identity?: string;
  /** See `MemberAddress`. If omitted, a member keeps its address. */
  readonly address?: string;
}

/**
 * How a membership change is carried out.
 *
 * - `auto`: directly if at most one voter changes, otherwise like `jointAuto`
 * - `jointAuto`: through a joint configuration that the leader leaves as soon as it is committed
 * - `jointExplicit`: through a joint configuration that stays until the application leaves it
 */
export type Transition = "auto" | "jointAuto" | "jointExplicit";

const CHANGE_KINDS: readonly unknown[] = ["addVoter", "addWitness", "addLearner", "remove"];
const TRANSITIONS: readonly unknown[] = ["auto", "jointAuto", "jointExplicit"];

/** Checks what the types cannot guarantee. A change of an unknown kind would otherwise remove its node. */
export function areWellFormed(changes: readonly MemberChange[], transition: Transition): boolean {
  return (
    TRANSITIONS.includes(transition) &&
    isArrayOf(changes, (change) => CHANGE_KINDS.includes(change?.kind) && Number.isSafeInteger(change.node))
  );
}

/** Applies `changes` to a non-joint configuration. Returns undefined if they are invalid. */
export function changeConfiguration(
  configuration: Configuration,
  changes: readonly MemberChange[],
  transition: Transition,
): Configuration | undefined {
  if (isJoint(configuration) || changes.length === 0) return undefined;
  const simple = applyChanges(configuration, changes);
  if (changesWitnessRole(configuration, changes) || changesIdentity(configuration, changes)) return undefined;
  // Majorities of two sets that differ in one member overlap (thesis, section 4.1); others need both (section 4.3).
  const joint = transition !== "auto" || differences(configuration.voters, simple.voters) > 1;
  const next = joint ? enterJoint(configuration, simple, transition !== "jointExplicit") : simple;
  return isValid(next) ? next : undefined;
}

/**
 * Returns whether a member would switch between witness and full member. That requires a committed removal and a rejoin
 * with an empty disk, because the two kinds store different logs and the leader must know which it counts.
 */
export function changesWitnessRole(configuration: Configuration, changes: readonly MemberChange[]): boolean {
  const after = applyChanges(configuration, changes);
  const remaining = new Set(membersOf(after));
  return membersOf(configuration).some(
    (id) => remaining.has(id) && isWitness(configuration, id) !== isWitness(after, id),
  );
}

/**
 * Returns whether a member's storage identity would change. That requires a committed removal first, because its known
 * votes and match index belong to the old storage. A member without an identity may be given one.
 */
export function changesIdentity(configuration: Configuration, changes: readonly MemberChange[]): boolean {
  const after = applyChanges(configuration, changes);
  const remaining = new Set(membersOf(after));
  return membersOf(configuration).some((id) => {
    const identity = identityOf(configuration, id);
    return identity !== undefined && remaining.has(id) && identity !== identityOf(after, id);
  });
}

/** Applies the changes in order, without validating the result. */
function applyChanges(configuration: Configuration, changes: readonly MemberChange[]): Configuration {
  const voters = new Set(configuration.voters);
  const learners = new Set(configuration.learners);
  const witnesses = new Set(configuration.witnesses);
  const details = detailsOf(configuration);
  for (const { kind, node, identity, address } of changes) {
    for (const list of [voters, learners, witnesses]) list.delete(node);
    const known = details.get(node);
    if (kind === "remove") details.delete(node);
    else details.set(node, { identity: identity ?? known?.identity, address: address ?? known?.address });
    if (kind === "addVoter" || kind === "addWitness") voters.add(node);
    if (kind === "addWitness") witnesses.add(node);
    if (kind === "addLearner") learners.add(node);
  }
  const { votersOutgoing, learnersNext, autoLeave } = configuration;
  const members = { voters: sorted(voters), learners: sorted(learners), witnesses: sorted(witnesses) };
  return withDetails({ ...members, votersOutgoing, learnersNext, autoLeave }, details);
}

/** Returns C_new, or undefined if the configuration is not joint. */
export function leaveJoint(configuration: Configuration): Configuration | undefined {
  if (!isJoint(configuration)) return undefined;
  const { voters } = configuration;
  const learners = sorted(new Set([...configuration.learners, ...configuration.learnersNext]));
  const witnesses = configuration.witnesses.filter((id) => voters.includes(id));
  const alone = { voters, votersOutgoing: [], learners, learnersNext: [], witnesses, autoLeave: false };
  return withDetails(alone, detailsOf(configuration));
}

/** A voter that is being demoted keeps voting in C_old, and becomes a learner when the joint configuration is left. */
function enterJoint(old: Configuration, target: Configuration, autoLeave: boolean): Configuration {
  const witnesses = sorted(new Set([...old.witnesses, ...target.witnesses]));
  const joint = { ...target, votersOutgoing: old.voters, witnesses, autoLeave };
  const learnersNext = target.learners.filter((id) => old.voters.includes(id));
  const learners = target.learners.filter((id) => !isVoter(joint, id));
  return withDetails({ ...joint, learners, learnersNext }, new Map([...detailsOf(old), ...detailsOf(target)]));
}

interface MemberDetails {
  readonly identity: string | undefined;
  readonly address: string | undefined;
}

function detailsOf(configuration: Configuration): Map<NodeId, MemberDetails> {
  return new Map(
    membersOf(configuration).map((node) => [
      node,
      { identity: identityOf(configuration, node), address: addressOf(configuration, node) },
    ]),
  );
}

/** Attaches the identities and addresses that belong to members of the configuration. */
function withDetails(configuration: Configuration, details: ReadonlyMap<NodeId, MemberDetails>): Configuration {
  const { identities: _identities, addresses: _addresses, ...members } = configuration;
  const own = membersOf(configuration).map((node) => ({ node, ...details.get(node) }));
  const identities = own.flatMap(({ node, identity }) => (identity === undefined ? [] : [{ node, identity }]));
  const addresses = own.flatMap(({ node, address }) => (address === undefined ? [] : [{ node, address }]));
  return { ...members, ...(identities.length > 0 && { identities }), ...(addresses.length > 0 && { addresses }) };
}

function differences(before: readonly NodeId[], after: readonly NodeId[]): number {
  return before.filter((id) => !after.includes(id)).length + after.filter((id) => !before.includes(id)).length;
}
