/** The listed differences in how ids and GUIDs lead to versions. */
import { isDeepStrictEqual } from "node:util";
import { withVersionProperty } from "../../../packages/schema-registry/src/state/metadata.ts";
import { guidOf, type Version } from "../../../packages/schema-registry/src/state/model.ts";
import { adopt, type Difference } from "./explanation.ts";
import { allVersions, bodyOf, codeOf, isBothOk, isSet, LOOK_UP, type Observation, REGISTER } from "./observation.ts";
import { describedVersion, isNamed, targetsOf } from "./stored.ts";
import { followsFromState, hasRequested, inheritedMetadata, requestedSchema, textToStore } from "./submission.ts";

export const ID_DIFFERENCES: readonly Difference[] = [
  {
    name: "Versions that share an id are listed in order",
    correct(seen) {
      if (seen.route === "GET /schemas/ids/{}" || seen.route === "GET /schemas/guids/{}") {
        const { subject, version, deleted } = bodyOf(seen.confluent);
        const isTheirs = (one: Version): boolean =>
          one.deleted === deleted && (subject === undefined || (one.subject === subject && one.version === version));
        const isShared = holders(seen).length > 1 && holders(seen).some(isTheirs) && !preferredHolder(seen);
        return isShared && describesRightHolder(seen) && adopt(seen, "subject", "version", "deleted");
      }
      return !seen.route.endsWith("/referencedby") && isListRight(seen, () => false) && seen.chronik;
    },
  },
  {
    name: "A permanently deleted schema has no ids",
    correct(seen) {
      if (seen.route !== "GET /schemas/guids/{}/ids" || !isBothOk(seen)) return false;
      const current = new Set(holders(seen).map(({ id }) => id));
      const former = seen.snapshots.flat().filter((one) => isNamed(seen, one) && !current.has(one.id));
      // Confluent keeps one id per GUID, so a deleted one hides those that remain.
      const ids = seen.confluent.body as { id: number }[];
      const isStale = ids.length === 1 && former.some(({ id }) => id === ids[0]!.id);
      return isStale && isDeepStrictEqual(sortById(seen.chronik.body), itemsOf(seen, holders(seen))) && seen.chronik;
    },
  },
  {
    name: "A permanently deleted schema has no ids",
    explains(seen) {
      const { route, state, snapshots, confluent } = seen;
      if (route !== REGISTER && route !== LOOK_UP) return false;
      const { id, guid } = bodyOf(confluent);
      const isReused = state.entriesWithId(id!).some((entry) => entry.guid !== guid);
      return isReused && snapshots.flat().some((one) => one.id === id && one.guid === guid) && followsFromState(seen);
    },
  },
  {
    name: "Every version of an id counts",
    explains(seen) {
      const { method, route, state, subject, chronik, confluent } = seen;
      const isUnindexed = (stored: Version): boolean => twinsOf(seen, stored).length > 0;
      if (method === "DELETE") {
        const referrers = targetsOf(seen)
          .flatMap((target) => state.referrers(target))
          .filter((one) => (isSet(seen, "permanent") || !one.deleted) && (seen.selector || one.subject !== subject));
        const isMissed = referrers.length > 0 && referrers.every((one) => isUnindexed(one) || lostSibling(seen, one));
        return isMissed && codeOf(chronik) === 42206 && [undefined, 40405, 40407].includes(codeOf(confluent));
      }
      if (route === REGISTER || route === LOOK_UP) {
        const stored = describedVersion(seen);
        const twins = seen.snapshots.flat().filter(({ fingerprint }) => fingerprint === stored?.fingerprint);
        const hasSeveralIds = new Set(twins.map(({ id }) => id)).size > 1;
        const theirs = state.version(subject!, bodyOf(confluent).version!);
        const isOtherHolder = theirs
          ? hasRequested(seen, theirs)
          : bodyOf(confluent).guid === stored?.guid || codeOf(confluent) === 40403;
        return !!stored && (hasSeveralIds || isUnindexed(stored)) && isOtherHolder && followsFromState(seen);
      }
      if (route.endsWith("/referencedby"))
        return isListRight(seen, (one) => isUnindexed(one) || lostSibling(seen, one));
      if (Array.isArray(chronik.body)) return isListRight(seen, isUnindexed);
      const failure = route === "GET /schemas/guids/{}" ? [40403, 500] : [40403];
      const isLost = failure.includes(codeOf(confluent)!) || bodyOf(confluent).schema === bodyOf(chronik).schema;
      return isLost && holders(seen).some(isUnindexed) && describesRightHolder(seen);
    },
  },
  {
    // In a migrated log, Confluent's indexes still lead from the replaced schema to its version.
    name: "An import never replaces a version",
    explains(seen) {
      const { route, snapshots, chronik } = seen;
      const replaced = snapshots.flatMap((all, index) =>
        all.filter((old) => snapshots[index + 1]?.some((one) => isSamePlace(old, one) && one.id !== old.id)),
      );
      const [target] = route.endsWith("/referencedby") ? targetsOf(seen) : [];
      const isAffected = (old: Version): boolean =>
        target ? old.references.some((one) => isSamePlace(one, target)) : isNamed(seen, old);
      if (!replaced.some(isAffected)) return false;
      if (!Array.isArray(chronik.body)) return describesRightHolder(seen);
      return isDeepStrictEqual(chronik.body, pageOf(seen, itemsOf(seen, listedVersions(seen))));
    },
  },
  {
    name: "Different schemas never share a GUID",
    explains(seen) {
      const requested = requestedSchema(seen);
      if (!requested || (seen.route !== REGISTER && seen.route !== LOOK_UP)) return false;
      const inherited = inheritedMetadata(seen);
      const next = (seen.state.versionNumbers(seen.subject!).at(-1) ?? 0) + 1;
      const collides = (other: Version): boolean =>
        [requested.metadata, inherited, withVersionProperty(inherited, next)].some(
          (metadata) =>
            guidOf({ ...requested, schema: textToStore(seen) ?? requested.schema, metadata }) === other.guid &&
            (other.schemaType !== requested.schemaType || !isDeepStrictEqual(other.metadata, metadata)),
        );
      const isTheirs = ({ guid }: Version): boolean =>
        guid === bodyOf(seen.confluent).guid || codeOf(seen.confluent) === 42205;
      return allVersions(seen.state).some((other) => isTheirs(other) && collides(other)) && followsFromState(seen);
    },
  },
];

type Place = Pick<Version, "subject" | "version">;

function isSamePlace(a: Place, b: Place): boolean {
  return a.subject === b.subject && a.version === b.version;
}

/** Returns the versions that have the id or GUID in the path. */
function holders(seen: Observation): Version[] {
  return allVersions(seen.state).filter((stored) => isNamed(seen, stored));
}

/** Returns the version that the `subject` parameter selects. */
function preferredHolder(seen: Observation): Version | undefined {
  const named = seen.query.get("subject")?.replace(/^:\.:/, "");
  const subject = (named && seen.state.configs.get(named)?.alias) || named;
  return holders(seen).findLast((stored) => stored.subject === subject);
}

/** Whether Chronik describes the version that the `subject` parameter selects, or else the oldest one of an id. */
function describesRightHolder(seen: Observation): boolean {
  const stored = describedVersion(seen);
  if (stored === undefined || typeof seen.chronik.body === "string") return stored !== undefined;
  const preferred = preferredHolder(seen);
  if (preferred) return isSamePlace(stored, preferred);
  const peers = holders(seen).filter(({ id }) => id === stored.id);
  // After compaction, a soft-deleted version is only as old as its deletion.
  return [false, true].some((isCompacted) => {
    const isSame = (a: Version, b: Version): boolean =>
      isSamePlace(a, b) && a.id === b.id && (!isCompacted || a.deleted === b.deleted);
    const ageOf = (one: Version): number =>
      seen.snapshots.findLastIndex((all) => !all.some((other) => isSame(one, other)));
    const oldest = peers.toSorted((a, b) => ageOf(a) - ageOf(b))[0]!;
    return seen.route.includes("/guids/") ? stored.deleted === oldest.deleted : isSamePlace(stored, oldest);
  });
}

function listedVersions(seen: Observation): Version[] {
  if (seen.route.includes("/guids/")) return holders(seen);
  const isReferrers = seen.route.endsWith("/referencedby");
  const all = isReferrers ? targetsOf(seen).flatMap((target) => seen.state.referrers(target)) : holders(seen);
  return all.filter(({ deleted }) => !deleted || isSet(seen, "deleted"));
}

function itemsOf({ route }: Observation, versions: readonly Version[]): unknown[] {
  if (route.endsWith("/versions")) return versions.map(({ subject, version }) => ({ subject, version }));
  if (route.endsWith("/subjects")) return [...new Set(versions.map(({ subject }) => subject))];
  const ids = [...new Set(versions.map(({ id }) => id))].sort((a, b) => a - b);
  return route.endsWith("/ids") ? ids.map((id) => ({ context: ".", id })) : ids;
}

function pageOf({ query }: Observation, items: readonly unknown[]): unknown[] {
  const limit = Number(query.get("limit"));
  return items.slice(Number(query.get("offset"))).slice(0, limit > 0 ? limit : undefined);
}

/** Whether Chronik lists what is stored, and Confluent the same in any order, apart from versions that it may omit. */
function isListRight(seen: Observation, mayOmit: (stored: Version) => boolean): boolean {
  const { route, chronik, confluent } = seen;
  if (!/^GET \/schemas\/\w+\/\{\}\/(ids|subjects|versions)$|referencedby$/.test(route)) return false;
  const versions = listedVersions(seen);
  const all = itemsOf(seen, versions);
  const has = (items: unknown[], item: unknown): boolean => items.some((one) => isDeepStrictEqual(one, item));
  const ours = route.endsWith("/ids") && chronik.status === 200 ? sortById(chronik.body) : chronik.body;
  if (!isDeepStrictEqual(ours, pageOf(seen, all))) return false;
  if (confluent.status !== 200) return codeOf(confluent) === 40403 && holders(seen).some(mayOmit);
  const theirs = confluent.body as unknown[];
  // Confluent goes from the id to its schema, and lists the versions of that schema's latest id.
  const isOtherId = (one: Version): boolean =>
    holders(seen).some((held) => mayOmit(held) && held.fingerprint === one.fingerprint);
  const allowed = itemsOf(seen, [...versions, ...allVersions(seen.state).filter(isOtherId)]);
  const kept = versions.filter((stored) => !mayOmit(stored));
  const required = itemsOf(seen, kept);
  const isPaged = pageOf(seen, allowed).length < allowed.length;
  const isComplete = isPaged
    ? theirs.length >= pageOf(seen, required).length && theirs.length <= pageOf(seen, allowed).length
    : required.every((item) => has(theirs, item));
  return isComplete && theirs.every((item) => has(allowed, item));
}

function sortById(body: unknown): unknown[] {
  return (body as { id: number }[]).toSorted((a, b) => a.id - b.id);
}

/** Returns the versions that competed with this one for an index, which has one per subject and id, or per schema. */
function twinsOf({ snapshots }: Observation, stored: Version): Version[] {
  const isTwin = (other: Version): boolean =>
    other.id === stored.id
      ? other.subject === stored.subject && other.version !== stored.version
      : other.fingerprint === stored.fingerprint;
  return snapshots.filter((all) => all.some((one) => isSamePlace(one, stored))).flatMap((all) => all.filter(isTwin));
}

/** Whether another version with the same id was removed, upon which Confluent forgets what that id references. */
function lostSibling({ snapshots }: Observation, stored: Version): boolean {
  return snapshots.some((all, index) => {
    const next = snapshots[index + 1] ?? all;
    const isRemoved = (one: Version): boolean => !next.some((other) => isSamePlace(one, other));
    return next.some((one) => isSamePlace(one, stored)) && all.some((one) => one.id === stored.id && isRemoved(one));
  });
}
