import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, bytes, int16, int32, int64, string } from "../schema/field.ts";

/** Creates a delegation token, a temporary credential for its owner (KIP-48). */
export const createDelegationToken = defineApi({
  key: 38,
  name: "CreateDelegationToken",
  versions: "1-3",
  flexible: "2+",
  request: {
    ownerPrincipalType: string({ versions: "3+", nullable: true }),
    ownerPrincipalName: string({ versions: "3+", nullable: true }),
    renewers: array({
      of: {
        principalType: string(),
        principalName: string(),
      },
    }),
    maxLifetimeMs: int64(),
  },
  response: {
    errorCode: int16(),
    principalType: string(),
    principalName: string(),
    tokenRequesterPrincipalType: string({ versions: "3+" }),
    tokenRequesterPrincipalName: string({ versions: "3+" }),
    issueTimestampMs: int64(),
    expiryTimestampMs: int64(),
    maxTimestampMs: int64(),
    tokenId: string(),
    hmac: bytes(),
    throttleTimeMs: int32(),
  },
});

export type CreateDelegationTokenRequest = RequestOf<typeof createDelegationToken>;
export type CreateDelegationTokenRequestInput = RequestInputOf<typeof createDelegationToken>;
export type CreateDelegationTokenResponse = ResponseOf<typeof createDelegationToken>;
export type CreateDelegationTokenResponseInput = ResponseInputOf<typeof createDelegationToken>;
