import type { RegistryClient, RegistryError } from "@chronik/schema-registry/serde";
import type { SubjectDetails, SubjectList } from "../../api.ts";
import { type ApiRequest, numberIn, pageIn, paginate, RequestError } from "./api-request.ts";

const SUBJECTS_MAX = 100;

/** By the registry's HTTP status. A 401 would make the page ask for credentials, which the console may not accept. */
const STATUS: Readonly<Record<number, RequestError["status"]>> = { 400: 400, 401: 403, 403: 403, 404: 404, 422: 400 };

/** `GET subjects` */
export function listSubjects(request: ApiRequest): Promise<SubjectList> {
  const search = (request.query.get("search") ?? "").toLowerCase();
  const page = pageIn(request.query, SUBJECTS_MAX);
  return withRegistry(request, async (client) => {
    const names = (await client.subjects()).filter((name) => name.toLowerCase().includes(search)).sort();
    const subjects = paginate(names, page).map(async (subject) => {
      const latest = await orNull(client.version(subject, "latest"));
      return { subject, latest: latest && { version: latest.version, id: latest.id, type: latest.schemaType } };
    });
    return { total: names.length, subjects: await Promise.all(subjects) };
  });
}

/** `GET subjects/<name>` */
export function readSubject(request: ApiRequest, [subject = ""]: readonly string[]): Promise<SubjectDetails> {
  const version = numberIn(request.query, "version") ?? "latest";
  const compare = numberIn(request.query, "compare");
  if (subject === "") throw new RequestError(400, "the subject name is empty");
  return withRegistry(request, async (client) => {
    const { diffSchemas, prettySchema } = await import("@chronik/schema-registry/serde");
    const shown = await client.version(subject, version);
    return {
      subject,
      versions: await client.versions(subject),
      compatibility: await orNull(client.compatibility(subject).then((own) => own ?? client.compatibility(null))),
      version: shown.version,
      id: shown.id,
      type: shown.schemaType,
      references: shown.references,
      schema: prettySchema(shown),
      diff: compare === null ? null : diffSchemas(await client.version(subject, compare), shown),
    };
  });
}

/** @throws RequestError if the node does not run the registry, or if the registry rejects a request. */
async function withRegistry<T>({ registry }: ApiRequest, read: (client: RegistryClient) => Promise<T>): Promise<T> {
  if (registry === null) {
    throw new RequestError(404, "this node does not run the schema registry; set chronik.schema.registry.listener");
  }
  const serde = await import("@chronik/schema-registry/serde");
  try {
    return await read(new serde.RegistryClient(registry));
  } catch (error) {
    if (error instanceof serde.RegistryError) throw new RequestError(STATUS[error.status ?? 0] ?? 503, error.message);
    throw error;
  }
}

/** Returns null if the viewer may not read the resource, or if it was just deleted. */
function orNull<T>(response: Promise<T>): Promise<T | null> {
  return response.catch((error: RegistryError) => {
    if (error.status === 403 || error.status === 404) return null;
    throw error;
  });
}
