/** The differences from Confluent that the reference lists for Protobuf. */
import { isDeepStrictEqual } from "node:util";
import { unlessInvalid } from "../../../../packages/schema-registry/src/api/versions.ts";
import { STRICTER } from "../../../../packages/schema-registry/src/formats/protobuf/compatibility.ts";
import { guidOf, readSchema } from "../../../../packages/schema-registry/src/state/model.ts";
import { adopt, type Difference } from "../explanation.ts";
import { allVersions, bodyOf, codeOf, isBothOk, isInvalid, type Observation, verdictOf } from "../observation.ts";
import { describedVersion, foundVersion, parse } from "../stored.ts";
import {
  followsFromState,
  isImport,
  isNormalized,
  parseRequested,
  reasonsAt,
  requestedSchema,
  textToStore,
} from "../submission.ts";
import { declaresSame, isLinkedForm } from "./protobuf-descriptors.ts";

/** Valid Protobuf that Confluent's parser rejects, or whose printed form it cannot parse again. */
const UNPARSABLE = [
  /^edition\b/,
  /bytes \w+ = \d+ \[default = "[^"]*[^\w."-]/,
  /; *\/\*.*\*\/ *\S/,
  /reserved [a-z]/,
  /= </,
  /\w\.\(/,
  /reserved [^;]*;$/,
];

/** What Confluent changes in a text. Each has the form that it needs in the request, and removes it from a text. */
const CHANGES: readonly { cause: RegExp; needsNormalization?: true; erase(text: string): string }[] = [
  { cause: /import weak /, erase: (text) => text.replace(/^import weak .*\n/gm, "").replace(/\n+/g, "\n") },
  { cause: /(oneof|extend) \w+ \{\}/, erase: (text) => text.replace(/\n+/g, "\n") },
  { cause: /= 0\d+;/, erase: (text) => text.replace(/ octal = \d+;/, "") },
  { cause: /bytes .*default = "/, erase: (text) => text.replace(/(bytes .*default = )"(\w*)"/g, "$1$2") },
  { cause: /default = .*\\[23u]/, erase: (text) => text.replace(/default = ".*[^ -~].*"/g, "") },
  {
    cause: /\d\.\d{4}/,
    needsNormalization: true,
    erase: (text) => text.replace(/\d+\.\d{4,}/g, (number) => Number(number).toFixed(3)),
  },
  {
    cause: /enum \w+ \{/,
    needsNormalization: true,
    erase: (text) =>
      text.replace(/(?<=enum \w+ \{\n)( +\w+ = -?\d+;\n)+/g, (values) => values.split("\n").sort().join()),
  },
];

export const listedDifferences: readonly Difference[] = [
  {
    name: "`format=serialized` returns a descriptor as protoc links it",
    correct(seen) {
      if (!isSerialized(seen) || !isBothOk(seen) || describedVersion(seen)?.schemaType !== "PROTOBUF") return false;
      return isLinkedForm(bodyOf(seen.chronik).schema!, bodyOf(seen.confluent).schema ?? "") && adopt(seen, "schema");
    },
  },
  {
    name: "Protobuf text keeps its meaning",
    correct(seen) {
      if (!isProtobuf(seen) || !isBothOk(seen) || !describedVersion(seen) || isSerialized(seen)) return false;
      const sent = requestedSchema(seen)!.schema;
      const changes = CHANGES.filter((one) => one.cause.test(sent) && (!one.needsNormalization || isNormalized(seen)));
      const [ours, theirs] = [seen.chronik, seen.confluent].map((response) => bodyOf(response).schema ?? "");
      const erase = (text: string): string => changes.reduce((rest, change) => change.erase(rest), text);
      if (ours === theirs || erase(ours!) !== erase(theirs!) || !followsFromState(seen)) return false;
      const hasOwnGuid = guidOf(readSchema({ ...bodyOf(seen.confluent) })) === bodyOf(seen.confluent).guid;
      return (hasOwnGuid || seen.query.has("format")) && adopt(seen, "schema", "guid");
    },
  },
  {
    // Because the normalized texts differ, only one registry finds a version.
    name: "Protobuf text keeps its meaning",
    explains(seen) {
      const parsed = isProtobuf(seen) && isNormalized(seen) ? parseRequested(seen) : undefined;
      if (!parsed || unlessInvalid(() => parsed.normalizeLossily?.()) === textToStore(seen)) return false;
      const [ours, theirs] = [seen.chronik, seen.confluent].map((response) => bodyOf(response).version);
      const isFound = [ours, theirs].some((version) => seen.state.version(seen.subject!, version!));
      return isFound && ours !== theirs && followsFromState(seen);
    },
  },
  {
    // The response has no text to compare, so this applies only to what Confluent always misreads.
    name: "Protobuf text keeps its meaning",
    correct(seen) {
      if (!isProtobuf(seen) || !isSerialized(seen) || !seen.isChanged || !followsFromState(seen)) return false;
      const isMisread = CHANGES.some((one) => !one.needsNormalization && one.cause.test(requestedSchema(seen)!.schema));
      return isMisread && bodyOf(seen.chronik).guid !== bodyOf(seen.confluent).guid && adopt(seen, "schema", "guid");
    },
  },
  {
    name: "An import keeps the text that a registry stored",
    correct(seen) {
      const [ours, theirs] = [seen.chronik, seen.confluent].map((response) => bodyOf(response).schema ?? "");
      const isKept = isProtobuf(seen) && isImport(seen) && ours === seen.body?.schema;
      return isKept && theirs === textToStore(seen) && adopt(seen, "schema", "guid");
    },
  },
  {
    name: "A Protobuf schema finds a version that is only spelled differently",
    explains(seen) {
      const stored = isProtobuf(seen) ? foundVersion(seen) : undefined;
      const text = textToStore(seen);
      if (!stored || text === undefined || bodyOf(seen.confluent).version === stored.version) return false;
      const isMissed = codeOf(seen.confluent) === 40403 || codeOf(seen.confluent) === 42205;
      if (!isMissed && verdictOf(seen.confluent) === undefined) return false;
      const [sent, found] = [parseRequested(seen), parse(seen.state, stored)].map((one) => one?.format("serialized"));
      return (
        text !== stored.schema &&
        isDeepStrictEqual(indexesOf(text), indexesOf(stored.schema)) &&
        declaresSame(sent!, found ?? "") &&
        followsFromState(seen)
      );
    },
  },
  {
    name: "Valid Protobuf that Confluent cannot parse is accepted",
    explains(seen) {
      if (!isProtobuf(seen)) return false;
      const isEmpty = textToStore(seen) === "" && allVersions(seen.state).some(({ schema }) => schema === "");
      const isUnparsable = UNPARSABLE.some((pattern) => pattern.test(requestedSchema(seen)!.schema));
      const isRejected = isEmpty
        ? codeOf(seen.confluent) === 42205
        : isUnparsable && isInvalid(seen.confluent, /Syntax error/);
      return isRejected && followsFromState(seen);
    },
  },
  {
    name: "Protobuf changes that break a reader are incompatible",
    explains(seen) {
      if (!isProtobuf(seen) || verdictOf(seen.chronik) !== false || verdictOf(seen.confluent) !== true) return false;
      return reasonsAt(seen)?.every((reason) => reason.endsWith(STRICTER)) === true && followsFromState(seen);
    },
  },
];

function isProtobuf(seen: Observation): boolean {
  return requestedSchema(seen)?.schemaType === "PROTOBUF";
}

function isSerialized({ query }: Observation): boolean {
  return query.get("format") === "serialized";
}

/** Returns the name and the indexes of each message in a stored text, other than map entries. */
function indexesOf(text: string): string[] {
  let indexes: number[] = [];
  return [...text.matchAll(/^( *)message (\S+) \{(\s+option map_entry = true;)?/gm)].flatMap(
    ([, indent, name, entry]) => {
      const depth = indent!.length / 2;
      indexes = [...indexes.slice(0, depth), (indexes[depth] ?? -1) + 1];
      return entry ? [] : `${name} ${indexes}`;
    },
  );
}
