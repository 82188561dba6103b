import { type ApiDeclaration, type ApiDefinition, defineApi } from "../api.ts";
import type { Fields } from "../schema/field.ts";

/** One of Chronik's own APIs. Its name is part of its type, so that a table can require an entry for each. */
export interface Operation<Name extends string, Request extends Fields, Response extends Fields>
  extends ApiDefinition<Request, Response> {
  /** Identifies the operation in the audit log and in metrics. */
  readonly name: Name;
}

/** Declares one of Chronik's own APIs. Keys start at 20,000, far above Kafka's, and all versions are flexible. */
export function defineOperation<const Name extends string, const Request extends Fields, const Response extends Fields>(
  declaration: Omit<ApiDeclaration<Request, Response>, "flexible"> & { readonly name: Name },
): Operation<Name, Request, Response> {
  return { ...defineApi({ ...declaration, flexible: "0+" }), name: declaration.name };
}
