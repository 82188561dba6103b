/** Sends the requests of one sequence to both registries, and keeps their states equal for as long as possible. */
import { MemorySchemaLog } from "../../../packages/schema-registry/src/index.ts";
import type { Version } from "../../../packages/schema-registry/src/state/model.ts";
import type { Endpoint, Request } from "./endpoint.ts";
import { judge } from "./explanation.ts";
import type { IdMapping } from "./id-mapping.ts";
import { bodyOf, isBothOk, isWrite, type Observation, observe, REGISTER } from "./observation.ts";
import type { Response } from "./schemas/family.ts";
import type { Outcome, Setup } from "./setup.ts";
import { undo } from "./undo.ts";

export class Run {
  readonly outcome: Outcome = { history: [], listed: [] };
  /** The ids and GUIDs that Chronik has issued. */
  readonly issued = { ids: [] as number[], guids: [] as string[] };
  /** A version that an import has replaced in Confluent. */
  replaced: Version | undefined;
  readonly #setup: Setup;
  readonly #ids: IdMapping;
  #log = new MemorySchemaLog();

  constructor(setup: Setup, ids: IdMapping) {
    this.#setup = setup;
    this.#ids = ids;
    setup.local.restart(this.#log);
  }

  /** Sends a request with Chronik's ids to Confluent. */
  readonly toConfluent: Endpoint = (request) => this.#setup.confluent(this.#ids.translateRequest(request));

  /** Returns whether the sequence can continue. */
  async send(request: Request): Promise<boolean> {
    const { outcome } = this;
    const { chronik, differences, local } = this.#setup;
    const { records } = await this.#log.read(0);
    const [ours, raw] = await Promise.all([chronik(request), this.toConfluent(request)]);
    const { records: written } = await this.#log.read(records.length);
    const previous = outcome.history.at(-1)?.request;
    outcome.history.push({ request, status: ours.status });

    const translate = (path: string, theirs: Response): Response => this.#ids.translateResponse(path, theirs, ours);
    const {
      listed,
      mismatch: seen,
      isUnlisted,
    } = await judge(
      request,
      [ours, translate(request.path, raw)],
      differences,
      (sent, theirs) => observe(sent, previous, ours, theirs, records, written),
      async (sent) => translate(sent.path, await this.toConfluent(sent)),
    );
    outcome.listed.push(...listed);
    if (seen === undefined) return this.#accept(ours);
    if (isUnlisted) {
      outcome.unlisted = seen;
      return false;
    }
    const theirs = seen.confluent;
    if (!hasDiverged(seen)) return this.#accept(ours);
    if (await undo(seen, this.toConfluent)) {
      this.#log = new MemorySchemaLog(records);
      local.restart(this.#log);
      for (const id of [bodyOf(ours).id, bodyOf(theirs).id]) if (!this.issued.ids.includes(id!)) this.#ids.forget(id);
      return true;
    }
    const old = seen.route === REGISTER ? seen.state.version(seen.subject!, bodyOf(theirs).version!) : undefined;
    if (old?.id !== bodyOf(theirs).id) this.replaced = old;
    outcome.endedAt = listed.at(-1)!;
    return false;
  }

  #accept(response: Response): true {
    const { ids, guids } = this.issued;
    const { id, guid } = bodyOf(response);
    if (id !== undefined && !ids.includes(id)) ids.push(id);
    if (guid !== undefined && !guids.includes(guid)) guids.push(guid);
    return true;
  }
}

/** Whether the registries hold different states after a request with different responses. */
function hasDiverged(seen: Observation): boolean {
  const { route, chronik, confluent } = seen;
  if (route === "GET /schemas") return isBothOk(seen) && (chronik.body as []).length !== (confluent.body as []).length;
  if (!isWrite(seen)) return false;
  if (!isBothOk(seen)) return seen.isChanged || confluent.status === 200;
  if (route !== REGISTER) return seen.method !== "DELETE";
  const ours = bodyOf(chronik);
  const theirs = bodyOf(confluent);
  return ours.guid !== theirs.guid || ours.id !== theirs.id || ours.version !== theirs.version;
}
