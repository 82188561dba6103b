import type { IncomingMessage, ServerResponse } from "node:http";
import type { Session } from "./sessions.ts";

/** A browser request together with its session. */
export interface Visit {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The path after `/api`, including the query. */
  readonly url: string;
  /** The browser's IP address. */
  readonly address: string;
  /** The session id, or null if the browser sent none. */
  readonly id: string | null;
  readonly session: Session;
}
