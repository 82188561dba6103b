/**
 * Asks the node about clients, and reports to its log, from the registry's thread. The node's thread also serves Kafka
 * clients, so every kind of call has a limit on its size and on the number in flight. What exceeds it waits here.
 */
import type { ServerResponse } from "node:http";
import type { LogFields } from "@chronik/broker";
import type { Auditor, Operation, Permissions, RequestOptions } from "@chronik/schema-registry";
import { CallSlots } from "./call-slots.ts";
import type { Caller, Client, ClientCredentials, NodeCalls, RegistryCalls, RegistrySettings } from "./calls.ts";
import type { Channel } from "./channel.ts";

export const SUBJECTS_PER_CALL = 250;
/** More than the passwords that can wait for their key derivation, so that those block no other client. */
const AUTHENTICATIONS_MAX = 320;
/** Signatures are verified on the thread pool, which also serves the disk. */
const TOKEN_CHECKS_MAX = 8;
const FILTERS_MAX = 16;
/** Long lists have their own slots, so that they do not delay requests for one subject. */
const LIST_FILTERS_MAX = 4;
const LOG_LINES_MAX = 1000;
const LOGGED_TEXT_LENGTH_MAX = 1200;
const ALL_PERMISSIONS: Permissions = { filter: async (_operation, subjects) => subjects };

type Subjects = readonly (string | null)[];

export class RequestGuards {
  readonly #settings: RegistrySettings;
  readonly #node: Channel<NodeCalls, RegistryCalls>;
  readonly #authentications = new CallSlots(AUTHENTICATIONS_MAX);
  readonly #tokenChecks = new CallSlots(TOKEN_CHECKS_MAX);
  readonly #filters = new CallSlots(FILTERS_MAX);
  readonly #listFilters = new CallSlots(LIST_FILTERS_MAX);
  #nextWriteId = 0;
  #linesInFlight = 0;
  #linesDropped = 0;

  constructor(settings: RegistrySettings, node: Channel<NodeCalls, RegistryCalls>) {
    this.#settings = settings;
    this.#node = node;
  }

  get #hasAcls(): boolean {
    return Atomics.load(this.#settings.hasAcls, 0) === 1;
  }

  /** Returns the authorizer and the auditor of one request. */
  forRequest(caller: Caller, response: ServerResponse): RequestOptions & { readonly auditor: Auditor } {
    const { challenge, authenticates } = this.#settings;
    let client: Client = { principal: "User:ANONYMOUS", host: caller === "node" ? "" : caller.host };
    const authenticate = async (): Promise<Permissions | null> => {
      if (caller === "node") return ALL_PERMISSIONS;
      const principal = "principal" in caller ? caller.principal : await this.#authenticate(caller, response);
      if (principal === null) return null;
      client = { principal, host: caller.host };
      return { filter: (operation, subjects) => this.#filter(client, operation, subjects, response) };
    };
    const auditor = this.auditorOf(() => client);
    return { authorizer: authenticates || this.#hasAcls ? { challenge, authenticate } : undefined, auditor };
  }

  auditorOf(client: () => Client): Auditor {
    return {
      onWrite: (request, changes) => {
        // Never dropped. The registry makes one write at a time.
        const id = this.#nextWriteId++;
        void this.#node.call("beginWrite", id, { ...client(), request }, changes);
        return (outcome) => void this.#node.call("endWrite", id, outcome);
      },
      onDenied: (request, reason) =>
        this.#sendLine(() => this.#node.call("logDenial", { ...client(), request }, short(reason))),
    };
  }

  /** Logs a line, unless it is frequent. */
  log(level: "info" | "warn", message: string, fields: Readonly<Record<string, string>>): void {
    const shortened: LogFields = Object.fromEntries(Object.entries(fields).map(([name, text]) => [name, short(text)]));
    this.#sendLine(() => this.#node.call("log", level, message, shortened));
  }

  async #authenticate(credentials: ClientCredentials, response: ServerResponse): Promise<string | null> {
    const slots = /^bearer /i.test(credentials.authorization ?? "") ? this.#tokenChecks : this.#authentications;
    const outcome = await slots.run(response, () => this.#node.call("authenticate", credentials));
    if ("principal" in outcome) return outcome.principal;
    if (outcome.delayMs > 0 && !response.closed) {
      await new Promise((resolve) => {
        const timer = setTimeout(resolve, outcome.delayMs);
        response.once("close", () => resolve(clearTimeout(timer)));
      });
    }
    return null;
  }

  async #filter(client: Client, operation: Operation, subjects: Subjects, response: ServerResponse): Promise<Subjects> {
    if (!this.#hasAcls) return subjects;
    const slots = subjects.length > SUBJECTS_PER_CALL ? this.#listFilters : this.#filters;
    const allowed: (string | null)[] = [];
    for (let at = 0; at < subjects.length; at += SUBJECTS_PER_CALL) {
      const some = subjects.slice(at, at + SUBJECTS_PER_CALL);
      const verdicts = await slots.run(response, () => this.#node.call("allows", client, operation, some));
      allowed.push(...some.filter((_, index) => verdicts[index]));
    }
    return allowed;
  }

  #sendLine(send: () => Promise<void>): void {
    if (this.#linesInFlight >= LOG_LINES_MAX) {
      this.#linesDropped++;
      return;
    }
    this.#linesInFlight++;
    void send().finally(() => {
      if (--this.#linesInFlight > 0 || this.#linesDropped === 0) return;
      void this.#node.call("log", "warn", "schema registry log lines were dropped", { times: this.#linesDropped });
      this.#linesDropped = 0;
    });
  }
}

function short(text: string): string {
  return text.length > LOGGED_TEXT_LENGTH_MAX ? `${text.slice(0, LOGGED_TEXT_LENGTH_MAX)}…` : text;
}
