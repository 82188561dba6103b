import type { AlterTopicConfigs, ConfigChange } from "../../../metadata/index.ts";

/** One resource of a request and its requested changes. */
export interface ResourceChanges extends Pick<AlterTopicConfigs, "replace"> {
  readonly resourceType: number;
  readonly resourceName: string;
  /** A null value is rejected during validation, unless the operation is a deletion. */
  readonly changes: readonly (Omit<ConfigChange, "value"> & { readonly value: string | null })[];
}
