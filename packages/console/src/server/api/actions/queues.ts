import { redrive } from "@chronik/client";
import * as z from "zod/mini";
import type { Redrive, RedriveResult } from "../../../api.ts";
import type { ApiRequest } from "../api-request.ts";
import { parseBody } from "../request-body.ts";

const REDRIVE = z.union([
  z.strictObject({ id: z.string().check(z.maxLength(40)), timeMs: z.optional(z.number()) }),
  z.strictObject({ limit: z.int().check(z.minimum(1)) }),
]);

/** `POST queues/<topic>/<group>/redrive` */
export function sendBack({ ownCluster, body }: ApiRequest, [topic, group]: readonly string[]): Promise<RedriveResult> {
  const options = parseBody<Redrive>(body, REDRIVE, '{"id": "dead-0-12"} or {"limit": 100}');
  // Many dead letters take longer than the shared client's timeout.
  return redrive(ownCluster(), topic!, group!, options);
}
