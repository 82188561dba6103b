import { type AnyApi, errorCodes, errorInfo, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { ElementOf } from "../../requests/index.ts";
import type { Rights } from "./rights.ts";

/** The result of authorizing a request. */
export type Verdict<Api extends AnyApi> =
  /** Respond without calling the handler. Null means no response. */
  | { readonly response: ResponseInputOf<Api> | null }
  /** Pass the authorized part of the request to the handler. `complete` post-processes the response. */
  | {
      readonly request: RequestOf<Api>;
      readonly complete?: (response: ResponseInputOf<Api>) => ResponseInputOf<Api>;
    };

/** The permissions that one API requires and its response to a denial, both as in Kafka. */
export interface Rule<Api extends AnyApi = AnyApi> {
  readonly api: Api;
  authorize(request: RequestOf<Api>, rights: Rights): Verdict<Api>;
}

/** A rule that allows every client. `shown` can filter the response. */
export function open<Api extends AnyApi>(
  api: Api,
  shown?: (response: ResponseInputOf<Api>, rights: Rights) => ResponseInputOf<Api>,
): Rule<Api> {
  return {
    api,
    authorize: (request, rights) =>
      shown ? { request, complete: (response) => shown(response, rights) } : { request },
  };
}

/**
 * A rule that allows or denies the request as a whole.
 *
 * @param error Returns NONE or the authorization error.
 * @param denied Builds the response to a denial. Default: a top-level error code and message.
 */
export function whole<Api extends AnyApi>(
  api: Api,
  error: (rights: Rights, request: RequestOf<Api>) => number,
  denied?: (request: RequestOf<Api>, errorCode: number) => ResponseInputOf<Api>,
): Rule<Api> {
  return {
    api,
    authorize(request, rights) {
      const errorCode = error(rights, request);
      if (errorCode === errorCodes.NONE) return { request };
      // The encoder ignores the message if the response has no such field.
      return { response: denied?.(request, errorCode) ?? (failure(errorCode) as object as ResponseInputOf<Api>) };
    },
  };
}

/** How the items of a request are authorized. */
export interface ItemRule<Request, Item, Result> {
  /** Returns NONE, or an error that denies all items. */
  whole?(rights: Rights, request: Request): number;
  /** Returns NONE, or an error that denies this item. */
  item?(rights: Rights, item: Item, request: Request): number;
  /** Builds the result for a denied item. */
  denied(item: Item, errorCode: number): Result;
  /** Filters the handler's result for an allowed item. */
  shown?(result: Result, rights: Rights): Result;
}

/**
 * A rule that authorizes items individually. The handler gets the allowed items of the request's list `from`, and
 * results for the denied ones are appended to the response's list `to`. If all items are denied, the handler is not
 * called, because an empty list can mean "all".
 */
export function perItem<Api extends AnyApi, From extends keyof RequestOf<Api>, To extends keyof ResponseInputOf<Api>>(
  api: Api,
  from: From,
  to: To,
  rule: ItemRule<RequestOf<Api>, ElementOf<RequestOf<Api>[From]>, ElementOf<ResponseInputOf<Api>[To]>>,
): Rule<Api> {
  return {
    api,
    authorize(request, rights) {
      const all = rule.whole?.(rights, request) ?? errorCodes.NONE;
      const items = request[from] as readonly ElementOf<RequestOf<Api>[From]>[];
      const { passed, denied } = split(items, (item) => all || (rule.item?.(rights, item, request) ?? errorCodes.NONE));
      if (denied.length === 0 && rule.shown === undefined) return { request };
      const denials = denied.map(({ item, errorCode }) => rule.denied(item, errorCode));
      if (passed.length === 0 && denied.length > 0) return { response: { [to]: denials } as ResponseInputOf<Api> };
      return {
        request: { ...request, [from]: passed },
        complete(response) {
          const results = (response[to] ?? []) as readonly ElementOf<ResponseInputOf<Api>[To]>[];
          const shown = rule.shown === undefined ? results : results.map((result) => rule.shown!(result, rights));
          return { ...response, [to]: [...shown, ...denials] };
        },
      };
    },
  };
}

/** Applies `second` if `first` allows the request. `first` must not modify the request. */
export function both<Api extends AnyApi>(first: Rule<Api>, second: Rule<Api>): Rule<Api> {
  return {
    api: first.api,
    authorize(request, rights) {
      const verdict = first.authorize(request, rights);
      return "response" in verdict ? verdict : second.authorize(request, rights);
    },
  };
}

/** Selects a rule by version, for APIs whose structure has changed. */
export function sinceVersion<Api extends AnyApi>(version: number, rule: Rule<Api>, before: Rule<Api>): Rule<Api> {
  return {
    api: rule.api,
    authorize: (request, rights) => (rights.context.apiVersion >= version ? rule : before).authorize(request, rights),
  };
}

/** Partitions items into those with error NONE and the others. */
export function split<Item>(items: readonly Item[], errorOf: (item: Item) => number) {
  const passed: Item[] = [];
  const denied: { readonly item: Item; readonly errorCode: number }[] = [];
  for (const item of items) {
    const errorCode = errorOf(item);
    if (errorCode === errorCodes.NONE) passed.push(item);
    else denied.push({ item, errorCode });
  }
  return { passed, denied };
}

export function failure(errorCode: number): { readonly errorCode: number; readonly errorMessage: string | null } {
  return { errorCode, errorMessage: errorInfo(errorCode)?.message ?? null };
}
