import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, bytes, int16, int32, int64, string } from "../schema/field.ts";

/** Lists the delegation tokens that the client may see, with their HMACs (KIP-48). */
export const describeDelegationToken = defineApi({
  key: 41,
  name: "DescribeDelegationToken",
  versions: "1-3",
  flexible: "2+",
  request: {
    owners: array({
      nullable: true,
      of: {
        principalType: string(),
        principalName: string(),
      },
    }),
  },
  response: {
    errorCode: int16(),
    tokens: array({
      of: {
        principalType: string(),
        principalName: string(),
        tokenRequesterPrincipalType: string({ versions: "3+" }),
        tokenRequesterPrincipalName: string({ versions: "3+" }),
        issueTimestamp: int64(),
        expiryTimestamp: int64(),
        maxTimestamp: int64(),
        tokenId: string(),
        hmac: bytes(),
        renewers: array({
          of: {
            principalType: string(),
            principalName: string(),
          },
        }),
      },
    }),
    throttleTimeMs: int32(),
  },
});

export type DescribeDelegationTokenRequest = RequestOf<typeof describeDelegationToken>;
export type DescribeDelegationTokenRequestInput = RequestInputOf<typeof describeDelegationToken>;
export type DescribeDelegationTokenResponse = ResponseOf<typeof describeDelegationToken>;
export type DescribeDelegationTokenResponseInput = ResponseInputOf<typeof describeDelegationToken>;
