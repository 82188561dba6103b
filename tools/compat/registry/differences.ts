/** The differences from Confluent that the reference lists and that do not belong to one format. */
import { isDeepStrictEqual } from "node:util";
import { hasVersionProperty, readRuleSet } from "../../../packages/schema-registry/src/state/metadata.ts";
import { guidOf, readSchema, type Version } from "../../../packages/schema-registry/src/state/model.ts";
import type { Request } from "./endpoint.ts";
import { adopt, type Difference, isSame } from "./explanation.ts";
import { ID_DIFFERENCES } from "./id-differences.ts";
import { INTERNAL_ERRORS } from "./internal-errors.ts";
import {
  allVersions,
  type Body,
  bodyOf,
  codeOf,
  isBothOk,
  isInvalid,
  isSet,
  isWrite,
  LOOK_UP,
  type Observation,
  REGISTER,
  verdictOf,
} from "./observation.ts";
import { describedVersion, foundVersion, isLatest, parse } from "./stored.ts";
import {
  comparedVersions,
  followsFromState,
  inheritedMetadata,
  isImport,
  isNormalized,
  reasonsAt,
  requestedSchema,
  textToStore,
} from "./submission.ts";

export const API_DIFFERENCES: readonly Difference[] = [
  {
    name: "An alias can stand for any subject",
    rephrase(seen) {
      const { route, path, subject, confluent } = seen;
      if (!route.includes("/subjects/") || !subject?.includes("/") || ![404, 405].includes(confluent.status))
        return false;
      const named = decodeURIComponent(/\/subjects\/([^/?]+)/.exec(path)![1]!).replace(/^:\.:/, "");
      const target = `/subjects/${encodeURIComponent(subject)}`;
      return named !== subject && changed(seen, {}, path.replace(/\/subjects\/[^/?]+/, target));
    },
  },
  {
    name: "`latest` can mean a soft-deleted version",
    rephrase(seen) {
      const { method, route, path, state, subject, confluent } = seen;
      const highest = isLatest(seen) ? state.versions(subject!, true).at(-1) : undefined;
      if (!highest?.deleted || confluent.status === 200) return false;
      const isRead = method === "GET" && (isSet(seen, "deleted") || route.endsWith("/referencedby"));
      const applies = isRead ? !state.hasVersions(subject!, false) : method === "DELETE" && isSet(seen, "permanent");
      return applies && changed(seen, {}, path.replace(/\/versions\/[^/?]+/, `/versions/${highest.version}`));
    },
  },
  {
    name: "Some requests are read more leniently",
    rephrase(seen) {
      const { route, body, confluent } = seen;
      if (route === REGISTER && body?.id === 0 && !isImport(seen)) {
        return codeOf(confluent) === 42205 && changed(seen, { id: undefined });
      }
      if (body?.schemaType === "") return isInvalid(confluent) && changed(seen, { schemaType: "AVRO" });
      const compatibility = body?.compatibilityLevel;
      const isMisnamed = route.startsWith("PUT /config") && !!compatibility && body?.compatibility === undefined;
      return isMisnamed && changed(seen, { compatibility, compatibilityLevel: undefined });
    },
  },
  {
    // Confluent rejects the rules before it finds that the schema is invalid too.
    name: "Rule sets are stored and returned, but not validated or run",
    rephrase: (seen) => hasMalformedRule(seen) && isInvalid(seen.chronik) && changed(seen, { ruleSet: undefined }),
  },
  ...INTERNAL_ERRORS,
  {
    name: "Some responses have an additional member",
    correct(seen) {
      const stored = describedVersion(seen);
      if (stored === undefined) return false;
      if (seen.confluent.status === 204) return stored.schema === "" && seen.chronik;
      const added: (keyof Body)[] = [];
      if (seen.route === "GET /schemas/guids/{}") added.push("id");
      if (seen.route === LOOK_UP && stored.deleted) added.push("deleted");
      if (stored.schema === "") added.push("schema");
      return adopt(seen, ...added.filter((name) => !(name in bodyOf(seen.confluent))));
    },
  },
  {
    name: "Some responses have an additional member",
    correct: (seen) =>
      isListOfSchemas(seen) && {
        status: 200,
        body: (seen.confluent.body as Body[]).map((one) => ({ schema: "", ...one })),
      },
  },
  {
    name: "`GET /schemas` applies `format`",
    correct(seen) {
      const format = seen.query.get("format");
      if (!isListOfSchemas(seen) || !format) return false;
      const body = (seen.confluent.body as Body[]).map((one) => {
        const stored = seen.state.version(one.subject!, one.version!);
        const parsed = stored && stored.schema === one.schema ? parse(seen.state, stored) : undefined;
        return { ...one, schema: parsed?.format(format) ?? one.schema };
      });
      return { status: 200, body };
    },
  },
  {
    name: "Rule sets are stored and returned, but not validated or run",
    correct(seen) {
      const { route, body } = seen;
      if (!route.startsWith("PUT /config") || !isBothOk(seen)) return false;
      const sent = (["defaultRuleSet", "overrideRuleSet"] as const).filter((name) => body?.[name]);
      const rules = Object.fromEntries(sent.map((name) => [name, readRuleSet(body![name])]));
      return { status: 200, body: { ...bodyOf(seen.confluent), ...rules } };
    },
  },
  {
    name: "Rule sets are stored and returned, but not validated or run",
    explains(seen) {
      const { route, chronik, confluent } = seen;
      const ruleSet = requestedSchema(seen)?.ruleSet;
      if (ruleSet === undefined) return false;
      // Without the rules, the request may be for an existing version or id.
      const isFound = seen.state.version(seen.subject!, bodyOf(confluent).version!) !== undefined;
      const isDropped = route === REGISTER && confluent.status === 200 && (isFound || verdictOf(chronik) !== false);
      const hasRules =
        route !== REGISTER || chronik.status !== 200 || isDeepStrictEqual(bodyOf(chronik).ruleSet, ruleSet);
      return (hasMalformedRule(seen) || isDropped) && hasRules && followsFromState(seen);
    },
  },
  {
    name: "A subject inherits the global compatibility level",
    correct(seen) {
      const { route, state, subject, confluent } = seen;
      const own = subject === null ? undefined : state.configs.get(subject);
      if (!own || !/^(GET|DELETE) \/config/.test(route) || confluent.status !== 200) return false;
      const level = bodyOf(confluent).compatibilityLevel === "BACKWARD" && inheritedLevel(seen);
      const policy = !own.compatibilityPolicy && state.configs.get(null)?.compatibilityPolicy;
      const inherited = { ...(level && { compatibilityLevel: level }), ...(policy && { compatibilityPolicy: policy }) };
      return { status: 200, body: { ...bodyOf(confluent), ...inherited } };
    },
  },
  {
    name: "A subject inherits the global compatibility level",
    explains(seen) {
      if (!inheritedLevel(seen) || seen.method !== "POST" || seen.route === LOOK_UP) return false;
      const [ours, theirs] = [reasonsAt(seen), reasonsAt(seen, "BACKWARD")].map((reasons) => reasons?.length === 0);
      return ours !== theirs && verdictOf(seen.confluent) === theirs && followsFromState(seen);
    },
  },
  {
    name: "`READONLY_OVERRIDE` overrides the modes of subjects",
    explains(seen) {
      const { route, state, subject, chronik, confluent } = seen;
      const own = subject === null ? undefined : state.modes.get(subject);
      if (state.modes.get(null) !== "READONLY_OVERRIDE" || own === undefined) return false;
      if (route === "GET /mode/{}") {
        const modes = [chronik.body, confluent.body];
        return (
          isSet(seen, "defaultToGlobal") && isDeepStrictEqual(modes, [{ mode: "READONLY_OVERRIDE" }, { mode: own }])
        );
      }
      const isPermitted = route.includes("/mode")
        ? own === "IMPORT" && seen.body?.mode === own
        : !own.startsWith("READONLY");
      // In a read-only mode, both registries report an invalid schema first. Only an import would accept it.
      const imported = route === REGISTER && own === "IMPORT" ? requestedSchema(seen) : undefined;
      const isUnparsable = !!imported && isInvalid(chronik) && !parse(state, imported, { validate: false });
      return isWrite(seen) && isPermitted && (codeOf(chronik) === 42205 || isUnparsable);
    },
  },
  {
    name: "Switching to `IMPORT` deletes nothing",
    correct(seen) {
      const { route, previous, state, subject, confluent } = seen;
      if (isUnforcedSwitch(seen) && codeOf(confluent) === 42206) {
        const scope = subject === null ? allVersions(state) : state.versions(subject, true);
        const isBlocked = scope.every(({ deleted }) => deleted) && scope.some((one) => state.referrers(one).length > 0);
        return isBlocked && { status: 200, body: { mode: "IMPORT" } };
      }
      if (route !== "GET /schemas" || !isBothOk(seen) || !previous || !isUnforcedSwitch(previous)) return false;
      const scope = decodeURIComponent(/^\/mode\/([^?]+)/.exec(previous.path)?.[1] ?? "").replace(/^:\.:/, "");
      const ours = seen.chronik.body as Body[];
      const kept = ours.filter((one) => !one.deleted || (scope !== "" && one.subject !== scope));
      return (
        isSame({ status: 200, body: kept }, confluent) && ours.length === allVersions(state).length && seen.chronik
      );
    },
  },
  {
    name: "An import never replaces a version",
    explains(seen) {
      const { body, state, subject, chronik, confluent } = seen;
      const old = isImport(seen) ? state.version(subject!, Number(body?.version)) : undefined;
      return !!old && old.id !== body?.id && codeOf(chronik) === 42205 && bodyOf(confluent).version === old.version;
    },
  },
  {
    name: "An import with `normalize=true` can use the id of a schema that was not normalized",
    explains(seen) {
      const stored = isImport(seen) && isNormalized(seen) ? describedVersion(seen) : undefined;
      if (!stored || stored.schema !== seen.body?.schema || isInNormalForm(seen, stored)) return false;
      const isKnown = seen.state.entriesWithId(stored.id).some(({ guid }) => guid === stored.guid);
      return isKnown && codeOf(seen.confluent) === 42205 && followsFromState(seen);
    },
  },
  {
    name: "An import needs a schema",
    explains: (seen) =>
      isImport(seen) &&
      String(seen.body?.schema ?? "").trim() === "" &&
      isInvalid(seen.chronik, /Empty schema/) &&
      (seen.confluent.status === 200 || codeOf(seen.confluent) === 42205),
  },
  {
    name: "An invalid schema can be imported and does not block its subject",
    explains(seen) {
      const { state, confluent } = seen;
      if (!isInvalid(confluent) || verdictOf(confluent) || requestedSchema(seen) === undefined) return false;
      if (isImport(seen)) return followsFromState(seen);
      const involved = [foundVersion(seen) ?? [], comparedVersions(seen)].flat();
      return involved.some((stored) => !parse(state, stored, { validate: true })) && followsFromState(seen);
    },
  },
  {
    name: "A repeated registration adds no version",
    explains(seen) {
      const { route, body, state, subject, confluent } = seen;
      if (route !== REGISTER || !foundVersion(seen) || !followsFromState(seen)) return false;
      if (Number(body?.version) >= 1) return [42201, 42205, 40901].includes(codeOf(confluent)!);
      const isNumbered = Number(body?.version) < 0 || hasVersionProperty(inheritedMetadata(seen));
      const isAdded = bodyOf(confluent).version === state.versionNumbers(subject!).at(-1)! + 1;
      return isNumbered && (isAdded || codeOf(confluent) === 40901);
    },
  },
  {
    name: "A registration returns the stored schema",
    correct(seen) {
      if (seen.route !== REGISTER || !isBothOk(seen) || !foundVersion(seen) || !followsFromState(seen)) return false;
      const theirs = bodyOf(seen.confluent);
      const isEchoed = seen.query.get("format") || (theirs.schema ?? "") === textToStore(seen);
      const echo = { ...readSchema({ ...theirs }), schema: textToStore(seen) ?? "" };
      return !!isEchoed && guidOf(echo) === theirs.guid && adopt(seen, "guid", "schema", "references", "metadata");
    },
  },
  {
    name: "A lookup with `normalize=true` also finds a version that was not normalized",
    explains(seen) {
      const stored = seen.route === LOOK_UP && isNormalized(seen) ? foundVersion(seen) : undefined;
      if (stored === undefined || codeOf(seen.confluent) !== 40403) return false;
      return !isInNormalForm(seen, stored) && followsFromState(seen);
    },
  },
  {
    name: "A new version never references a deleted one",
    explains(seen) {
      const { route, state, subject, chronik, confluent } = seen;
      const requested = requestedSchema(seen);
      if (!requested || route === LOOK_UP || state.effectiveConfig(subject).validateNewSchemas === false) return false;
      const hasDeleted = state
        .allReferences(requested)
        ?.some((one) => state.version(one.subject, one.version)?.deleted);
      return !!hasDeleted && isInvalid(chronik, /was deleted/) && verdictOf(confluent) !== undefined;
    },
  },
  {
    name: "`validateFields` has no effect",
    explains: (seen) =>
      seen.state.effectiveConfig(seen.subject).validateFields === true &&
      /reserved|Invalid protobuf schema/i.test(JSON.stringify(seen.confluent.body)) &&
      (isInvalid(seen.confluent) || verdictOf(seen.confluent) === false) &&
      followsFromState(seen),
  },
  {
    name: "A control character in a subject is rejected with 42208",
    explains: ({ subject, chronik, confluent }) =>
      /\p{Cc}/u.test(subject ?? "") && codeOf(chronik) === 42208 && confluent.status === 400,
  },
  {
    name: "An unknown `compatibilityPolicy` is rejected",
    explains: ({ route, body, chronik, confluent }) =>
      route.startsWith("PUT /config") &&
      !/^(STRICT|LENIENT)$/i.test(String(body?.compatibilityPolicy ?? "STRICT")) &&
      codeOf(chronik) === 42203 &&
      (confluent.status === 200 || codeOf(confluent) === 42205),
  },
  {
    name: "A configuration without a known setting is rejected",
    explains({ route, body = {}, chronik, confluent }) {
      const isKnown = (name: string): boolean =>
        /^(compatibility|alias|normalize|validate|default|override)/.test(name);
      const names = route.startsWith("PUT /config") ? Object.keys(body) : [];
      const isAccepted = confluent.status === 200 || [42205, 42208].includes(codeOf(confluent)!);
      return names.length > 0 && !names.some(isKnown) && codeOf(chronik) === 42203 && isAccepted;
    },
  },
  ...ID_DIFFERENCES,
];

function changed({ method, path, body }: Observation, members: Request["body"], newPath = path): Request {
  return { method, path: newPath, body: body && { ...body, ...members } };
}

function hasMalformedRule({ confluent }: Observation): boolean {
  return confluent.status === 400 && JSON.stringify(confluent.body).includes("RuleKind");
}

/** Whether a version has the request's normalized text, and sorted references. */
function isInNormalForm(seen: Observation, stored: Version): boolean {
  const subjects = stored.references.map(({ subject }) => subject);
  return stored.schema === textToStore(seen) && isDeepStrictEqual(subjects, subjects.toSorted());
}

function isListOfSchemas(seen: Observation): boolean {
  return seen.route === "GET /schemas" && isBothOk(seen);
}

function isUnforcedSwitch({ method, path, body }: Request): boolean {
  return method === "PUT" && path.startsWith("/mode") && body?.mode === "IMPORT" && !path.includes("force=true");
}

/** Returns the global level if the subject has a configuration without a level. */
function inheritedLevel({ state, subject }: Observation): string | undefined {
  const own = subject === null ? undefined : state.configs.get(subject);
  return own && !own.compatibilityLevel ? state.configs.get(null)?.compatibilityLevel : undefined;
}
