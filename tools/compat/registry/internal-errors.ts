/** The requests to which Confluent responds with 500. Any other 500 is an unlisted difference. */
import { adopt, type Difference } from "./explanation.ts";
import { allVersions, bodyOf, codeOf, isInvalid, type Observation, REGISTER } from "./observation.ts";
import { describedVersion, isNamed, parse, targetsOf } from "./stored.ts";
import {
  comparedVersions,
  followsFromState,
  isImport,
  parseRequested,
  requestedSchema,
  textToStore,
} from "./submission.ts";

const name = "No request fails with an internal error";

export const INTERNAL_ERRORS: readonly Difference[] = [
  {
    name,
    rephrase(seen) {
      const { method, route, path, body, query, chronik, confluent } = seen;
      if (confluent.status !== 500) return false;
      if (Number(query.get("offset")) < 0) return { method, path: path.replace(/offset=-\d+/, "offset=0") };
      if (route === "GET /schemas/ids/{}/schema" && chronik.status === 404) {
        return { method, path: path.replace(/\/schema\b/, "") };
      }
      return isDescriptor(seen) && { method, path: path.replace("format=serialized", "format="), body };
    },
  },
  {
    name,
    rephrase({ method, path, body, confluent }) {
      const metadata = body?.metadata as { properties?: object } | undefined;
      const entries = Object.entries(metadata?.properties ?? {});
      if (confluent.status !== 500 || entries.every(([, value]) => value !== null)) return false;
      const properties = Object.fromEntries(entries.filter(([, value]) => value !== null));
      return { method, path, body: { ...body, metadata: { ...metadata, properties } } };
    },
  },
  {
    // Confluent cannot apply the record that soft-deletes an empty schema, and times out waiting for it.
    name,
    explains(seen) {
      const { route, after, chronik, confluent } = seen;
      if (route !== "DELETE /subjects/{}/versions/{}" || codeOf(confluent) !== 50002) return false;
      return targetsOf(seen).some(
        ({ subject, version, schema, deleted }) =>
          schema === "" && !deleted && chronik.body === version && after.version(subject, version)?.deleted,
      );
    },
  },
  {
    // Confluent cannot build the descriptor, and has returned the text for the rephrased request.
    name,
    correct: (seen) =>
      isDescriptor(seen) && bodyOf(seen.confluent).schema === describedVersion(seen)!.schema && adopt(seen, "schema"),
  },
  {
    name,
    explains(seen) {
      const { route, state, snapshots, chronik, confluent } = seen;
      if (route !== "GET /schemas/guids/{}" || confluent.status !== 500 || codeOf(chronik) !== 40403) return false;
      return (
        snapshots.flat().some((one) => isNamed(seen, one)) && !allVersions(state).some((one) => isNamed(seen, one))
      );
    },
  },
  {
    name,
    explains(seen) {
      const requested = requestedSchema(seen);
      if (seen.confluent.status !== 500 || !requested || comparedVersions(seen).length === 0) return false;
      const texts = [textToStore(seen) ?? requested.schema, ...comparedVersions(seen).map(({ schema }) => schema)];
      const failsOn = (text: string): boolean =>
        requested.schemaType === "JSON"
          ? /"\$ref":"#|"multipleOf":0\.|"const":null|"enum":\[[^\]]*(null|\[)/.test(text)
          : text === "";
      const hasInvalid = comparedVersions(seen).some((stored) => !parse(seen.state, stored, { validate: true }));
      return (hasInvalid || texts.some(failsOn)) && followsFromState(seen);
    },
  },
  {
    name,
    explains(seen) {
      const { route, state, subject, chronik, confluent } = seen;
      const isImportMode = route === REGISTER && state.effectiveMode(subject) === "IMPORT";
      if (confluent.status !== 500 || !isImportMode || requestedSchema(seen)?.schemaType !== "PROTOBUF") return false;
      return !parseRequested(seen) && (isImport(seen) ? followsFromState(seen) : isInvalid(chronik));
    },
  },
  {
    name,
    explains: ({ route, body, chronik, confluent }) =>
      route.startsWith("PUT /mode") &&
      body?.mode === undefined &&
      codeOf(chronik) === 42204 &&
      confluent.status === 500,
  },
  {
    name,
    explains: ({ body, chronik, confluent }) =>
      Array.isArray(body?.references) &&
      body.references.includes(null) &&
      isInvalid(chronik, /a reference must have/) &&
      confluent.status === 500,
  },
];

function isDescriptor(seen: Observation): boolean {
  return seen.query.get("format") === "serialized" && describedVersion(seen)?.schemaType === "PROTOBUF";
}
