import { array, bool, bytes, int8, int16, int32, string } from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

/** The maximum number of users in one request. */
export const IMPORTED_USERS_MAX = 100;

/**
 * Creates SCRAM users from the keys that another cluster has stored, and changes no existing user. It is served like the
 * operations in `mirror.ts`.
 */
export const importUsers = defineOperation({
  key: 20_021,
  name: "ImportUsers",
  versions: "0",
  request: {
    dryRun: bool(),
    /** The cluster that has the users. If there is a mirror, it must be its source. */
    sourceClusterId: string(),
    users: array({
      of: {
        name: string(),
        credentials: array({
          of: {
            /** As in AlterUserScramCredentials. */
            mechanism: int8(),
            iterations: int32(),
            salt: bytes(),
            storedKey: bytes(),
            serverKey: bytes(),
          },
        }),
      },
    }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    users: array({
      of: {
        name: string(),
        /**
         * - `new`: the user was created, or would be.
         * - `same`: it already has these credentials.
         * - `existing`: it has others, which it keeps.
         * - `configured`: a node's configuration defines it.
         * - `unsupported`: see `reason`.
         */
        outcome: string(),
        reason: string({ nullable: true, default: null }),
      },
    }),
  },
});
