import type { IncomingMessage, ServerResponse } from "node:http";
import { Call, readSubject } from "./api/call.ts";
import { inheritedTextLength, inheritsMuch } from "./api/candidate.ts";
import { negotiateContentType, parseBody, readBody, rejectBrowserWrite, send, toBytes } from "./api/http.ts";
import { isLarge, LARGE_BYTES, LargeTurns } from "./api/large-turns.ts";
import { ListingQueue } from "./api/listing-queue.ts";
import { type Lease, overloaded, RequestBudget } from "./api/request-budget.ts";
import { describeRequest, findRoute, ROUTES } from "./api/routes.ts";
import type { ServerMetadata } from "./api/server-metadata.ts";
import { SubjectTurn, type TurnEnds } from "./api/subject-turn.ts";
import { RegistryError } from "./errors.ts";
import { InvalidSchemaError } from "./formats/format.ts";
import { type SchemaTask, SchemaTaskRunner, type TaskResult } from "./formats/tasks.ts";
import type { Auditor, Authorizer, LogRecord, Operation, Permissions, SchemaLog } from "./ports.ts";
import { findConflict } from "./state/additions.ts";
import { describeChanges } from "./state/changes.ts";
import { invalidSchema } from "./state/model.ts";
import type { RegistryState } from "./state/registry-state.ts";
import type { RunTask } from "./state/schema-parser.ts";
import { type Decision, Store } from "./state/store.ts";

const STORED_BYTES_DEFAULT = 512 * 1024 * 1024;

/** The request that needs a task, so that a scheduler can keep slow requests from delaying others. */
interface TaskOrigin {
  /** Whether it is a GET or HEAD request. */
  readonly isRead: boolean;
  /** The subject, id or GUID that it names. Empty if it names none. */
  readonly resource: string;
}

type ScheduleTask = (task: SchemaTask, origin: TaskOrigin) => Promise<TaskResult>;

/** Options of the {@link SchemaRegistry} constructor. */
export interface SchemaRegistryOptions {
  /** The log that stores the schemas, such as a `MemorySchemaLog`. */
  readonly log: SchemaLog;
  /** Without an authorizer, every client may do everything. */
  readonly authorizer?: Authorizer | undefined;
  /** Receives unreadable records and the errors behind 5xx responses. Default: `process.emitWarning`. */
  readonly onError?: ((error: Error) => void) | undefined;
  /**
   * Has a {@link SchemaTaskRunner} parse and compare schemas, for example on another thread. For fair scheduling,
   * `origin.resource` is the subject, id or GUID that the request names, and `origin.isRead` is true for GET and HEAD.
   * Default: tasks run on the calling thread.
   */
  readonly runTask?: ScheduleTask | undefined;
  /** Once the stored schemas and settings take about this much memory, nothing can be added. Default: 512 MiB. */
  readonly storedBytesMax?: number | undefined;
  /**
   * If set, requests fail while the log has schemas of other contexts, with an error that ends with this advice. By
   * default, those schemas are skipped.
   */
  readonly otherContextsRemedy?: string | undefined;
  /** The id of the Kafka cluster, for `GET /v1/metadata/id`. Default: "unknown". */
  readonly clusterId?: string | undefined;
  /** The version of the server, for `GET /v1/metadata/version`. Default: "unknown". */
  readonly version?: string | undefined;
}

/** Options for one request, for a server that knows more about the client than the request shows. */
export interface RequestOptions {
  /** Replaces the registry's authorizer. */
  readonly authorizer?: Authorizer | undefined;
  /** Receives the writes and denials of this request. Default: none. */
  readonly auditor?: Auditor | undefined;
}

/** A schema registry with Confluent's REST API. Any number of registries may share one log. */
export class SchemaRegistry {
  readonly #store: Store;
  readonly #authorizer: Authorizer | undefined;
  readonly #onError: (error: Error) => void;
  readonly #runTask: ScheduleTask;
  readonly #server: ServerMetadata;
  /** Separate, so that requests that wait for the parser or the log cannot lock out readers. */
  readonly #budgets = { reads: new RequestBudget(), others: new RequestBudget() };
  readonly #largeTurns = { bodies: new LargeTurns(), responses: new LargeTurns() };
  readonly #turnEnds: TurnEnds = new Map();
  readonly #listings = new Map(ROUTES.filter(({ isListing }) => isListing).map((route) => [route, new ListingQueue()]));

  constructor(options: SchemaRegistryOptions) {
    const { log, authorizer, onError = (error) => process.emitWarning(error), runTask } = options;
    const runner = new SchemaTaskRunner();
    this.#runTask = runTask ?? (async (task) => runner.run(task));
    this.#store = new Store(log, onError, options.storedBytesMax ?? STORED_BYTES_DEFAULT, options.otherContextsRemedy);
    this.#authorizer = authorizer;
    this.#onError = onError;
    this.#server = { clusterId: options.clusterId ?? "unknown", version: options.version ?? "unknown" };
  }

  /** A request listener for `node:http` and `node:https`. */
  readonly handle = (request: IncomingMessage, response: ServerResponse): void => this.serve(request, response);

  /** Like {@link handle}, with options for this request. */
  serve(request: IncomingMessage, response: ServerResponse, options: RequestOptions = {}): void {
    const { authorizer = this.#authorizer, auditor } = options;
    void this.#serve(request, response, { authorizer, auditor });
  }

  /**
   * Reads the log to its end, records its highest id, and completes the deletions of another registry. Optional,
   * because requests do the same. Rejects if the log is unavailable, and for 30 s after it failed to complete them.
   */
  async load(): Promise<void> {
    await this.#store.catchUp();
    await this.#store.withIdsRecorded(async () => {});
    await this.#store.completeDeletions();
    if (this.#store.state.missingTombstones(1).length === 0) return;
    throw new RegistryError("storeFailed", "Another registry's deletions still lack tombstones; load again in 30 s");
  }

  /** Whether the log, as far as it has been read, can record the highest id. */
  get recordsIds(): boolean {
    return this.#store.recordsIds;
  }

  /** Why new schemas are rejected until an operator acts, as far as the log has been read; null if they are not. */
  get problem(): string | null {
    return this.#store.blocker?.message ?? null;
  }

  /** Resolves to the subjects that have a live version of a schema. Rejects if the log is unavailable. */
  async subjectsOf(schema: { readonly id: number } | { readonly guid: string }): Promise<string[]> {
    await this.#store.catchUp();
    const { state } = this.#store;
    const entries = "id" in schema ? state.entriesWithId(schema.id) : state.entriesWithGuid(schema.guid.toLowerCase());
    const versions = [...state.holders(entries)];
    return [...new Set(versions.filter(({ deleted }) => !deleted).map(({ subject }) => subject))].sort();
  }

  /** Resolves to whether a subject or its alias has a live version of a schema, however many others share it. */
  async hasSchema(subject: string, schema: { readonly id: number } | { readonly guid: string }): Promise<boolean> {
    await this.#store.catchUp();
    const { state } = this.#store;
    const alias = state.configs.get(subject)?.alias?.replace(/^:\.:/, "");
    const versions = [subject, ...(alias ? [alias] : [])].flatMap((name) => state.versions(name, false));
    return versions.some(({ id, guid }) => ("id" in schema ? id === schema.id : guid === schema.guid.toLowerCase()));
  }

  /**
   * Appends records of another registry's log if they only add versions, with new ids or the ids that their schemas
   * already have. Resolves to null, or to the reason why nothing was appended. Rejects if the log is unavailable.
   */
  async addRecords(records: readonly LogRecord[], auditor?: Auditor): Promise<string | null> {
    await this.#store.catchUp();
    const decide = (state: RegistryState): Decision<string | null> => {
      const conflict = findConflict(state, records);
      return { records: conflict === null ? records : [], result: conflict };
    };
    const onAppend = auditor && (() => auditor.onWrite("Produce", describeChanges(records)));
    return this.#store
      .withIdsRecorded(() => this.#store.write(decide, onAppend))
      .catch((error: unknown) => {
        // The registry is full, which a retry does not change.
        if (error instanceof RegistryError && error.status === 422) return error.message;
        throw error;
      });
  }

  /** Stops using the log. Requests that still need it fail with a retriable error. */
  close(): void {
    this.#store.close();
  }

  async #serve(request: IncomingMessage, response: ServerResponse, options: RequestOptions): Promise<void> {
    const isRead = request.method === "GET" || request.method === "HEAD";
    let lease: Lease | undefined;
    const release = (): void => lease?.release();
    try {
      lease = this.#budgets[isRead ? "reads" : "others"].open();
      const bytes = toBytes(await this.#respond(request, response, options, lease));
      // These cannot be repeated like a registration, and their responses have no schema.
      if (request.method !== "PUT" && request.method !== "DELETE") lease.charge(bytes.length);
      send(response, 200, bytes, release);
    } catch (error) {
      this.#fail(request, response, error, options, release);
    }
  }

  async #respond(
    request: IncomingMessage,
    response: ServerResponse,
    options: RequestOptions,
    lease: Lease,
  ): Promise<unknown> {
    const { authorizer, auditor } = options;
    negotiateContentType(request, response);
    rejectBrowserWrite(request);
    const permissions = authorizer ? await authenticate(authorizer, request) : null;
    const url = request.url ?? "/";
    const pathEnd = url.includes("?") ? url.indexOf("?") : url.length;
    const { route, subject, selector = "" } = findRoute(request.method ?? "GET", url.slice(0, pathEnd));
    const store = this.#store.forRequest(
      auditor && ((records) => auditor.onWrite(describeRequest(request.method, url), describeChanges(records))),
    );
    const turn = new SubjectTurn(this.#turnEnds, response);
    const isRead = route.method === "GET";
    /** How much text the parser may return without a charge. A response is charged when it is complete. */
    let prepaid = isRead ? Number.POSITIVE_INFINITY : 0;
    const runTask: RunTask = async (task) => {
      const result = await this.#runTask(task, { isRead, resource: call.subject ?? selector });
      // With references, a small schema can have a large text.
      const length = "value" in result && typeof result.value === "string" ? result.value.length : 0;
      lease.charge(Math.max(0, length - prepaid));
      prepaid = Math.max(0, prepaid - length);
      return result;
    };
    const call: Call = new Call(store, permissions, new URLSearchParams(url.slice(pathEnd)), runTask, turn);
    call.selector = selector;
    if (subject !== undefined) call.subject = readSubject(subject);

    const { access } = route;
    const operation: Operation | null = access === "filtered" || access === "constant" ? null : access;
    if (operation) await call.authorize(operation, [call.subject]);
    let hasLargeBody = false;
    if (route.method === "POST" || route.method === "PUT") {
      const wasComplete = request.complete;
      const bytes = await readBody(request, lease);
      prepaid = 2 * bytes.length;
      hasLargeBody = bytes.length > LARGE_BYTES;
      if (hasLargeBody) await this.#largeTurns.bodies.next(request.socket);
      call.body = parseBody(bytes, lease);
      // A client must not outlast its credentials or permissions by holding back the body.
      if (authorizer && !wasComplete) {
        await authenticate(authorizer, request);
        if (operation) await call.authorize(operation, [call.subject]);
      }
    }
    if (route.catchesUp) await this.#store.catchUp();
    const alias = route.followsAlias && call.state.configs.get(call.subject)?.alias;
    if (operation && alias) {
      call.subject = readSubject(alias);
      await call.authorize(operation, [call.subject]);
    }
    const inherited = route.method === "POST" ? inheritedTextLength(call) : 0;
    lease.charge(inherited);
    prepaid += 2 * inherited;
    const takesTurns = hasLargeBody || inherited > LARGE_BYTES || (route.method === "POST" && inheritsMuch(call));
    const step = (): unknown => route.handler(call, this.#server);
    const settle = (): Promise<unknown> =>
      call.parser
        .settle(takesTurns ? () => this.#largeTurns.bodies.next(request.socket).then(step) : step)
        .finally(() => turn.release());
    const respond = (): Promise<unknown> => this.#listings.get(route)?.run(response, settle) ?? settle();
    const result = await (route.catchesUp ? this.#store.withIdsRecorded(respond) : respond());
    // Other results would take memory outside the budget while they wait.
    const isStored =
      route.method === "GET" && !route.isListing && !call.query.has("format") && !Buffer.isBuffer(result);
    if (isStored && isLarge(result)) await this.#largeTurns.responses.next(request.socket);
    return result;
  }

  #fail(
    request: IncomingMessage,
    response: ServerResponse,
    error: unknown,
    options: RequestOptions,
    done: () => void,
  ): void {
    const known = error instanceof InvalidSchemaError ? invalidSchema(error.message) : error;
    const { status, code, message } =
      known instanceof RegistryError ? known : new RegistryError("internal", "Internal Server Error");
    if (status === 401) response.setHeader("WWW-Authenticate", options.authorizer!.challenge);
    if (status === 403) options.auditor?.onDenied(describeRequest(request.method, request.url), message);
    send(response, status, toBytes({ error_code: code, message }), done);
    if (status >= 500) this.#onError(error instanceof Error ? error : new Error(String(error)));
  }
}

async function authenticate(authorizer: Authorizer, { headers, socket }: IncomingMessage): Promise<Permissions> {
  const { authorization } = headers;
  try {
    const permissions = await authorizer.authenticate({ authorization, remoteAddress: socket.remoteAddress ?? "" });
    if (permissions) return permissions;
  } catch (error) {
    throw error instanceof Error && "code" in error && error.code === "overloaded" ? overloaded() : error;
  }
  throw new RegistryError("unauthenticated", "Unauthorized");
}
