import { errorCodes, saslAuthenticate } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../dispatch/handler.ts";

const ALREADY_AUTHENTICATED =
  "this connection is already authenticated or needs no authentication; SaslAuthenticate " +
  "must follow SaslHandshake";

/**
 * SaslAuthenticate (key 36).
 *
 * Behavior: returns ILLEGAL_SASL_STATE, for the reason given in `sasl-handshake.ts`.
 *
 * Version notes: no relevant differences.
 */
export const saslAuthenticateHandler: Handler<typeof saslAuthenticate> = handler(
  saslAuthenticate,
  (_request, _context, respond) => {
    respond({
      errorCode: errorCodes.ILLEGAL_SASL_STATE,
      errorMessage: ALREADY_AUTHENTICATED,
      authBytes: new Uint8Array(0),
    });
  },
);
