import { encodeResponse } from "@chronik/kafka-protocol";
import { PRODUCE } from "../../../../packages/chaos-cli/src/produce.ts";
import { CORRELATION_ID } from "../../../../packages/chaos-cli/src/wire.ts";

const body = { responses: [{ name: "null", partitionResponses: [{ index: 0, errorCode: 0, baseOffset: 0 }] }] };

/** The response of the null broker and the floor to every request: success for one partition. */
export const ACCEPTED: Buffer = Buffer.concat(encodeResponse({ ...PRODUCE, correlationId: CORRELATION_ID, body }));
