/** The differences from Confluent that the reference lists and that do not belong to one format. */
import { isDeepStrictEqual } from "node:util";
import { guidOf, readSchema, type Version } from "../../../packages/schema-registry/src/state/model.ts";
import { comparable } from "./comparable.ts";
import type { Observation } from "./observation.ts";
import type { Response } from "./schemas/family.ts";

export interface Difference {
  /** The bold words of its entry in `docs/reference/schema-registry.md`. */
  readonly name: string;
  /** Whether it shows that the registries hold different states, as a difference in a write always does. */
  readonly endsSequence?: boolean;
  explains(observation: Observation): boolean;
}

type Body = Partial<Version> & { readonly error_code?: number; readonly is_compatible?: boolean };

const REGISTER = "POST /subjects/{}/versions";
const LOOK_UP = "POST /subjects/{}";

export const API_DIFFERENCES: readonly Difference[] = [
  {
    name: "No request fails with an internal error",
    explains: ({ chronik, confluent }) => confluent.status === 500 && chronik.status < 500,
  },
  {
    name: "Versions that share an id are listed in order",
    explains(seen) {
      const { route, query, chronik, confluent } = seen;
      if (!/^GET \/schemas\/(ids|guids)/.test(route) || !isBothOk(seen)) return false;
      const isShared = seen.snapshots.at(-1)!.filter((one) => isRequested(seen, one)).length > 1;
      if (!Array.isArray(chronik.body)) return isShared && isEqualWithout(seen, "subject", "version", "deleted", "id");
      const [ours, theirs] = [chronik, confluent].map(({ body }) => (body as []).map((one) => JSON.stringify(one)));
      if (query.has("offset") || query.has("limit")) return isShared && ours!.length === theirs!.length;
      return isDeepStrictEqual(ours!.sort(), theirs!.sort());
    },
  },
  {
    name: "Some responses have an additional member",
    explains: (seen) =>
      (seen.route === "GET /schemas/guids/{}" && isEqualWithout(seen, "id")) ||
      (seen.chronik.body === "" && seen.confluent.status === 204) ||
      (JSON.stringify(seen.chronik.body).includes('"schema":""') && isEqualWithout(seen, "schema", "id")) ||
      (seen.route === LOOK_UP && bodyOf(seen.confluent).deleted === undefined && isEqualWithout(seen, "deleted")),
  },
  {
    name: "`GET /schemas` applies `format`",
    explains: (seen) => seen.route === "GET /schemas" && !!seen.query.get("format") && isEqualWithout(seen, "schema"),
  },
  {
    name: "Rule sets are stored and returned, but not validated or run",
    explains({ route, body, chronik, confluent }) {
      if (![body?.ruleSet, body?.defaultRuleSet, body?.overrideRuleSet].some(Boolean)) return false;
      if (confluent.status === 400) return JSON.stringify(confluent.body).includes("RuleKind");
      // Confluent's community edition drops the rules, so it may find a version where Chronik checks a new one.
      return hasRules(chronik) || (route === REGISTER && confluent.status === 200 && chronik.status !== 200);
    },
  },
  {
    name: "A subject inherits the global compatibility level",
    explains(seen) {
      const { route, state, subject } = seen;
      const own = subject === null ? undefined : state.configs.get(subject);
      if (!own || own.compatibilityLevel || state.effectiveConfig(null).compatibilityLevel === "BACKWARD") return false;
      return route.includes("/config") ? isEqualWithout(seen, "compatibilityLevel") : isVerdictDifferent(seen);
    },
  },
  {
    name: "`READONLY_OVERRIDE` overrides the modes of subjects",
    explains: ({ state, subject, chronik, route }) =>
      state.modes.get(null) === "READONLY_OVERRIDE" &&
      subject !== null &&
      state.modes.has(subject) &&
      (codeOf(chronik) === 42205 || route === "GET /mode/{}"),
  },
  {
    name: "Switching to `IMPORT` deletes nothing",
    endsSequence: true,
    explains({ route, query, body, previous, chronik, confluent }) {
      if (route.startsWith("PUT /mode")) {
        return body?.mode === "IMPORT" && query.get("force") !== "true" && codeOf(confluent) === 42206;
      }
      const [ours, theirs] = [chronik, confluent].map(({ body }) => [body].flat() as Body[]);
      const isAfterSwitch = route === "GET /schemas" && previous?.body?.mode === "IMPORT";
      const live = (all: Body[]): number => all.filter(({ deleted }) => !deleted).length;
      return isAfterSwitch && ours!.length > theirs!.length && live(ours!) === live(theirs!);
    },
  },
  {
    name: "An import never replaces a version",
    explains: ({ route, body, state, subject, chronik, confluent }) =>
      route === REGISTER &&
      (state.version(subject!, Number(body?.version))?.id ?? body?.id) !== body?.id &&
      codeOf(chronik) === 42205 &&
      confluent.status === 200,
  },
  {
    // In a migrated log, Confluent's indexes still lead from the replaced schema to its version.
    name: "An import never replaces a version",
    explains: ({ route, snapshots }) =>
      /^GET \/schemas\/(ids|guids)|referencedby$/.test(route) &&
      snapshots.some((all, index) =>
        all.some((a) =>
          snapshots[index + 1]?.some((b) => a.subject === b.subject && a.version === b.version && a.id !== b.id),
        ),
      ),
  },
  {
    name: "An import needs a schema",
    explains: ({ route, body, chronik, confluent }) =>
      route === REGISTER &&
      !body?.schema &&
      body?.id !== undefined &&
      codeOf(chronik) === 42201 &&
      codeOf(confluent) !== 400,
  },
  {
    name: "An invalid schema can be imported and does not block its subject",
    explains({ route, state, subject, body, versions, chronik, confluent }) {
      if (codeOf(confluent) !== 42201 || codeOf(chronik) === 42201) return false;
      if (route === REGISTER && state.effectiveMode(subject) === "IMPORT" && body?.id !== undefined) return true;
      const isFound = chronik.status === 200 && state.version(subject!, bodyOf(chronik).version!) !== undefined;
      // Confluent wraps the error in this way only if a stored version is the invalid one.
      return isFound || (versions.length > 0 && JSON.stringify(confluent.body).includes('"message":"java.lang.'));
    },
  },
  {
    name: "A repeated registration adds no version",
    explains({ route, body, state, subject, chronik, confluent }) {
      if (route !== REGISTER || chronik.status !== 200) return false;
      const existing = state.version(subject!, bodyOf(chronik).version!);
      if (!existing || existing.deleted) return false;
      if (Number(body?.version) >= 1) return [42201, 42205, 40901].includes(codeOf(confluent)!);
      const latest = state.versions(subject!, false).at(-1)!;
      const { defaultMetadata, overrideMetadata } = state.effectiveConfig(subject);
      const isNumbered =
        Number(body?.version) < 0 ||
        [latest.metadata, defaultMetadata, overrideMetadata].some((one) => one?.properties?.["confluent:version"]);
      return isNumbered && (bodyOf(confluent).version! > latest.version || codeOf(confluent) === 40901);
    },
  },
  {
    name: "A registration returns the stored schema",
    explains(seen) {
      const { route, state, subject, chronik } = seen;
      const isExisting = route === REGISTER && isBothOk(seen) && state.version(subject!, bodyOf(chronik).version!);
      return !!isExisting && isEqualWithout(seen, "guid", "schema", "references", "metadata");
    },
  },
  {
    name: "A lookup with `normalize=true` also finds a version that was not normalized",
    explains: ({ route, query, state, subject, chronik, confluent }) =>
      route === LOOK_UP &&
      (query.get("normalize") === "true" || state.effectiveConfig(subject).normalize === true) &&
      chronik.status === 200 &&
      codeOf(confluent) === 40403,
  },
  {
    name: "A permanently deleted schema has no ids",
    explains: ({ route, chronik, confluent }) =>
      route === "GET /schemas/guids/{}/ids" && isDeepStrictEqual(chronik.body, []) && confluent.status === 200,
  },
  {
    name: "Different schemas never share a GUID",
    explains({ route, snapshots, chronik, confluent }) {
      if (route !== REGISTER && route !== LOOK_UP) return false;
      const [ours, theirs] = [bodyOf(chronik), bodyOf(confluent)];
      if (chronik.status === 200 && guidOf(readSchema(ours)) !== ours.guid) return true;
      const holder = snapshots.at(-1)?.find(({ guid }) => guid === theirs.guid);
      return holder !== undefined && !isDeepStrictEqual(holder.metadata, theirs.metadata);
    },
  },
  {
    name: "A new version never references a deleted one",
    explains: ({ chronik, confluent }) =>
      /the referenced version \d+ of '.*' was deleted/.test(JSON.stringify(chronik.body)) &&
      (confluent.status === 200 || codeOf(confluent) === 40901),
  },
  {
    name: "Every version of an id counts",
    explains(seen) {
      const { route, snapshots, chronik, confluent } = seen;
      const hadPair = (isPair: (a: Version, b: Version) => boolean): boolean =>
        snapshots.some((all) => all.some((a) => all.some((b) => a !== b && isPair(a, b))));
      if (route.endsWith("/referencedby") || (codeOf(chronik) === 42206 && codeOf(confluent) !== 42206)) {
        return hadPair((a, b) => a.id === b.id && a.references.length > 0 && (isGone(seen, a) || isTwin(a, b)));
      }
      const isAboutIds = /^GET \/schemas\/(ids|guids)/.test(route) || route === REGISTER || route === LOOK_UP;
      return isAboutIds && hadPair((a, b) => isRequested(seen, a) && isTwin(a, b));
    },
  },
  {
    name: "`validateFields` has no effect",
    explains: (seen) =>
      seen.state.effectiveConfig(seen.subject).validateFields === true && codeOf(seen.confluent) === 42201,
  },
  {
    name: "`latest` can mean a soft-deleted version",
    explains: ({ path, state, subject, chronik, confluent }) =>
      /\/versions\/(latest|LATEST|-1)(\/referencedby|.*(deleted|permanent)=true)/.test(path) &&
      state.versions(subject!, true).at(-1)?.deleted === true &&
      [undefined, 42205, 42206].includes(codeOf(chronik)) &&
      [40402, 40407, 42206].includes(codeOf(confluent)!),
  },
  {
    name: "Some requests are read more leniently",
    explains: ({ body, route, confluent }) =>
      (route === REGISTER && body?.id === 0 && codeOf(confluent) === 42205) ||
      (body?.schemaType === "" && (codeOf(confluent) === 42201 || bodyOf(confluent).is_compatible === false)) ||
      (route.startsWith("PUT /config") && body?.compatibilityLevel !== undefined && confluent.status === 200),
  },
  {
    name: "An alias can stand for any subject",
    explains: ({ state, subject, confluent }) =>
      [...state.configs.values()].some(({ alias }) => alias === subject && alias.includes("/")) &&
      [404, 405].includes(codeOf(confluent)!),
  },
  {
    name: "A control character in a subject is rejected with 42208",
    explains: ({ path, chronik, confluent }) =>
      path.includes("%01") && codeOf(chronik) === 42208 && confluent.status === 400,
  },
  {
    name: "An unknown `compatibilityPolicy` is rejected",
    explains: ({ body, chronik }) => body?.compatibilityPolicy === "SOME" && codeOf(chronik) === 42203,
  },
];

function bodyOf({ body }: Response): Body {
  return body as Body;
}

function codeOf(response: Response): number | undefined {
  return bodyOf(response).error_code;
}

function hasRules({ status, body }: Response): boolean {
  return status === 200 && /"(default|override)?ruleSet":/i.test(JSON.stringify(body));
}

function isBothOk({ chronik, confluent }: Observation): boolean {
  return chronik.status === 200 && confluent.status === 200;
}

function isVerdictDifferent({ chronik, confluent }: Observation): boolean {
  const isRejected = (response: Response) => codeOf(response) === 40901 || bodyOf(response).is_compatible === false;
  return isRejected(chronik) !== isRejected(confluent);
}

/** Returns whether both requests succeeded with bodies, or lists of them, that differ only in these members. */
function isEqualWithout(seen: Observation, ...names: string[]): boolean {
  const [ours, theirs] = [seen.chronik, seen.confluent].map((response) =>
    [comparable(response).body].flat().map((one) => Object.entries(one!).filter(([name]) => !names.includes(name))),
  );
  return isBothOk(seen) && isDeepStrictEqual(ours!.map(Object.fromEntries), theirs!.map(Object.fromEntries));
}

/** Returns whether the request or one of the responses names the version's id or GUID. */
function isRequested({ path, body, chronik, confluent }: Observation, { id, guid }: Version): boolean {
  const [, kind, name] = /^\/schemas\/(ids|guids)\/([^/?]+)/.exec(path) ?? [];
  if (kind === "ids") return Number(name) === id;
  if (kind === "guids") return name!.toLowerCase().replaceAll("-", "") === guid.replaceAll("-", "");
  return [body, chronik.body, confluent.body].some((one) => (one as Body | undefined)?.id === id);
}

/** Confluent's indexes hold one version per subject and id, and one id per schema. */
function isTwin(a: Version, b: Version): boolean {
  return a.id === b.id ? a.subject === b.subject : a.fingerprint === b.fingerprint;
}

function isGone({ snapshots }: Observation, { subject, version, id }: Version): boolean {
  const has = (all: readonly Version[]) =>
    all.some((v) => v.subject === subject && v.version === version && v.id === id);
  return snapshots.slice(snapshots.findIndex(has)).some((all) => !has(all));
}
