import { errorCodes, saslHandshake } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../dispatch/handler.ts";

/**
 * SaslHandshake (key 17).
 *
 * Behavior: returns ILLEGAL_SASL_STATE. The session handles authentication itself (`session/authentication.ts`), so
 * this handler sees only clients that are permanently authenticated or need no authentication.
 *
 * Version notes: no relevant differences.
 */
export const saslHandshakeHandler: Handler<typeof saslHandshake> = handler(
  saslHandshake,
  (_request, _context, respond) => respond({ errorCode: errorCodes.ILLEGAL_SASL_STATE, mechanisms: [] }),
);
