import type { AssignorName } from "../../config/index.ts";
import type { Assignor } from "./assignor.ts";
import { rangeAssignor } from "./range-assignor.ts";
import { uniformAssignor } from "./uniform-assignor.ts";

/** Assignors by `group.remote.assignor` name. */
export const ASSIGNORS: ReadonlyMap<AssignorName, Assignor> = new Map([
  ["uniform", uniformAssignor],
  ["range", rangeAssignor],
]);
