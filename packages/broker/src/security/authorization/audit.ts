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
import { DenialLog } from "./denial-log.ts";

const TEXT_LENGTH_MAX = 300;
/** Keeps a line below the size at which log collectors split or truncate it. */
const CHANGES_PER_LINE = 20;

export interface Denial {
  readonly operation: ResourceOperation;
  readonly type: ResourceType;
  readonly name: string;
}

/** Logs denied requests and cluster changes. The messages start with `permission denied` and `admin change`. */
export class Audit {
  readonly #logger: Logger;
  readonly #authorizer: Authorizer;
  readonly #denials: DenialLog;

  constructor(ports: { clock: Pick<Clock, "monotonicMs">; logger: Logger }, authorizer: Authorizer) {
    this.#denials = new DenialLog(ports);
    this.#logger = ports.logger;
    this.#authorizer = authorizer;
  }

  denied(api: AnyApi, context: RequestContext, { operation, type, name }: Denial): void {
    const key = JSON.stringify([api.key, context.principal, context.clientHost, operation, type, short(name)]);
    this.#denials.log(key, () => {
      const reason = this.#authorizer.reason?.(context, operation, type, name);
      return {
        ...requestFields(api, context),
        operation: kafkaWord(operation),
        resource: short(`${kafkaWord(type)} ${name}`),
        ...(reason !== undefined && { reason: short(reason) }),
      };
    });
  }

  /**
   * Logs every change of a request, in numbered parts if there are many.
   *
   * @param actions The kind of each change, by its description, if the request alone does not show it.
   */
  changed(
    api: AnyApi,
    context: RequestContext,
    request: unknown,
    response: unknown,
    actions?: ReadonlyMap<string, string>,
  ): void {
    const changes = [...new Set(ADMIN_CHANGES.get(api.key)?.(request as never, response as never))];
    const parts = Math.ceil(changes.length / CHANGES_PER_LINE);
    for (let at = 0; at < parts; at++) {
      const own = changes.slice(at * CHANGES_PER_LINE, (at + 1) * CHANGES_PER_LINE);
      const fields = { ...requestFields(api, context), ...(parts > 1 && { part: `${at + 1}/${parts}` }) };
      const action = actions && own.map((change) => actions.get(change)).join("; ");
      this.#logger.info("admin change", { ...fields, changed: own.map(short).join("; "), ...(action && { action }) });
    }
  }
}

function requestFields(api: AnyApi, { principal, clientHost, clientId }: RequestContext): LogFields {
  return { principal, host: clientHost.replace(/^\//, ""), client: short(clientId ?? ""), request: api.name };
}

function short(text: string): string {
  return text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;
}
