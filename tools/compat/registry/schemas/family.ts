/** What the generator of each format provides to the comparison with Confluent Schema Registry. */

/** Returns a number in [0, 1). The sequence depends only on a seed. */
export type Random = () => number;

export interface Member {
  readonly schema: string;
  /** Indexes into {@link Family.dependencies}. */
  readonly references: readonly number[];
}

export interface Family {
  readonly schemaType: "AVRO" | "PROTOBUF" | "JSON";
  /** Schemas to register first, in order. `name` is how other schemas reference one. */
  readonly dependencies: readonly (Member & { readonly name: string })[];
  /** Related texts: evolutions, other spellings of one schema, what serializers send, and invalid ones. */
  readonly schemas: readonly Member[];
}

export interface Response {
  readonly status: number;
  readonly body: unknown;
}

/** A request to which the two registries responded differently. */
export interface Mismatch {
  readonly method: string;
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>> | undefined;
  /** The texts of the live versions of the request's subject, oldest first. */
  readonly versions: readonly string[];
  readonly chronik: Response;
  readonly confluent: Response;
}

/** A difference that the reference lists. Each generator exports its own as `listedDifferences`. */
export interface ListedDifference {
  /** The bold words of its entry in `docs/reference/schema-registry.md` or `tools/compat/registry/README.md`. */
  readonly name: string;
  explains(mismatch: Mismatch): boolean;
}
