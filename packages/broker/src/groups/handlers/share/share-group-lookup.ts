import { errorCodes } from "@chronik/kafka-protocol";
import type { ShareGroupDirectory } from "../../share/share-group-directory.ts";
import { GroupFailure } from "../../share/share-messages.ts";

export type FindShareGroup = ShareGroupDirectory["find"];

/** Returns the error fields of a topic or partition in a response. */
export function outcomeOf(errorCode: number): { readonly errorCode: number; readonly errorMessage: string | null } {
  return errorCode === errorCodes.NONE ? { errorCode, errorMessage: null } : new GroupFailure(errorCode);
}
