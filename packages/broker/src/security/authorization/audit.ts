import type { AnyApi } from "@chronik/kafka-protocol";
import type {
  Authorizer,
  Clock,
  LogFields,
  Logger,
  RequestContext,
  ResourceOperation,
  ResourceType,
} from "../../ports.ts";
import { kafkaWord } from "./acls.ts";
import { ADMIN_CHANGES } from "./admin-changes.ts";

/** A repeated denial is logged once per interval, with a count. */
const REPEAT_INTERVAL_MS = 60_000;
/** Maximum number of distinct denials logged per interval. Clients choose the resource names. */
const LOGGED_MAX = 1000;
const TEXT_LENGTH_MAX = 300;
/** Keeps a line below the size at which log collectors split or truncate it. */
const CHANGES_PER_LINE = 20;

interface LoggedDenial {
  readonly fields: LogFields;
  again: number;
}

export interface Denial {
  readonly operation: ResourceOperation;
  readonly type: ResourceType;
  readonly name: string;
}

/** Logs denied requests and cluster changes. The messages start with `permission denied` and `admin change`. */
export class Audit {
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #logger: Logger;
  readonly #authorizer: Authorizer;
  #logged = new Map<string, LoggedDenial>();
  #suppressed = 0;
  #sinceMs = 0;

  constructor(ports: { clock: Pick<Clock, "monotonicMs">; logger: Logger }, authorizer: Authorizer) {
    this.#clock = ports.clock;
    this.#logger = ports.logger;
    this.#authorizer = authorizer;
  }

  denied(api: AnyApi, context: RequestContext, { operation, type, name }: Denial): void {
    this.#rollInterval();
    const key = JSON.stringify([api.key, context.principal, context.clientHost, operation, type, short(name)]);
    const logged = this.#logged.get(key);
    if (logged !== undefined) logged.again++;
    else if (this.#logged.size >= LOGGED_MAX) this.#suppressed++;
    else {
      const reason = this.#authorizer.reason?.(context, operation, type, name);
      const fields = {
        ...requestFields(api, context),
        operation: kafkaWord(operation),
        resource: short(`${kafkaWord(type)} ${name}`),
        ...(reason !== undefined && { reason: short(reason) }),
      };
      this.#logged.set(key, { fields, again: 0 });
      this.#logger.info("permission denied", fields);
    }
  }

  /** Logs every change of a request, in numbered parts if there are many. */
  changed(api: AnyApi, context: RequestContext, request: unknown, response: unknown): void {
    const changes = [...new Set(ADMIN_CHANGES.get(api.key)?.(request as never, response as never))];
    const parts = Math.ceil(changes.length / CHANGES_PER_LINE);
    for (let at = 0; at < parts; at++) {
      const own = changes.slice(at * CHANGES_PER_LINE, (at + 1) * CHANGES_PER_LINE);
      const fields = { ...requestFields(api, context), ...(parts > 1 && { part: `${at + 1}/${parts}` }) };
      this.#logger.info("admin change", { ...fields, changed: own.map(short).join("; ") });
    }
  }

  #rollInterval(): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#sinceMs < REPEAT_INTERVAL_MS) return;
    this.#sinceMs = nowMs;
    for (const { fields, again } of this.#logged.values()) {
      if (again > 0) this.#logger.info("permission denied again", { ...fields, times: again });
    }
    if (this.#suppressed > 0) this.#logger.info("permission denied for more resources", { times: this.#suppressed });
    this.#logged = new Map();
    this.#suppressed = 0;
  }
}

function requestFields(api: AnyApi, { principal, clientHost, clientId }: RequestContext): LogFields {
  return { principal, host: clientHost.replace(/^\//, ""), client: short(clientId ?? ""), request: api.name };
}

function short(text: string): string {
  return text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;
}
