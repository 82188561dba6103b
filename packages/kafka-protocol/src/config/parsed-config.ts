/** `problem` completes the sentence "<name>=<value> …". */
export type ParsedConfig<Value> = { readonly ok: true; readonly value: Value } | ConfigProblem;

export interface ConfigProblem {
  readonly ok: false;
  readonly problem: string;
}
