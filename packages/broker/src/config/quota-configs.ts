import { intConfig } from "./config-definition.ts";

/** Sampling windows for quotas. */
export const QUOTA_CONFIGS = {
  "quota.window.num": intConfig({
    default: 11,
    min: 1,
    doc:
      "The number of windows, including the current one, over which client and connection rates are measured for " +
      "quotas.",
  }),
  "quota.window.size.seconds": intConfig({
    default: 1,
    min: 1,
    doc:
      "The length of each quota window in seconds. This is also the longest single delay imposed by a " +
      "request_percentage quota or a connection rate quota.",
  }),
  "controller.quota.window.num": intConfig({
    default: 11,
    min: 1,
    doc:
      "The number of windows for the controller_mutation_rate quota. A client may create or delete, in one burst, as " +
      "many partitions as its rate allows in this many windows of controller.quota.window.size.seconds.",
  }),
  "controller.quota.window.size.seconds": intConfig({
    default: 1,
    min: 1,
    doc: "The length of each controller mutation quota window in seconds.",
  }),
} as const;
