import type { Fields } from "@chronik/kafka-protocol";

/** The locations of error codes in a response schema. */
export interface ErrorCodePaths {
  readonly hasCode: boolean;
  readonly parts: readonly { readonly name: string; readonly isList: boolean; readonly paths: ErrorCodePaths }[];
}

const CODE = "errorCode";

export function errorCodePaths(fields: Fields): ErrorCodePaths {
  const parts = Object.entries(fields).flatMap(([name, field]) => {
    const inner = field.fields ?? field.element?.fields;
    if (inner === null || inner === undefined) return [];
    const paths = errorCodePaths(inner);
    return paths.hasCode || paths.parts.length > 0 ? [{ name, isList: field.kind === "array", paths }] : [];
  });
  return { hasCode: CODE in fields, parts };
}

type Part = Readonly<Record<string, unknown>>;

/** Calls back with each error code of a response. An omitted code counts as 0. */
export function eachErrorCode(response: unknown, paths: ErrorCodePaths, call: (code: number) => void): void {
  const part = response as Part;
  if (paths.hasCode) call((part[CODE] as number | undefined) ?? 0);
  for (const { name, isList, paths: inner } of paths.parts) {
    const value = part[name];
    if (value === undefined || value === null) continue;
    if (isList) for (const one of value as readonly Part[]) eachErrorCode(one, inner, call);
    else eachErrorCode(value, inner, call);
  }
}
