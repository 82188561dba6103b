import { alterReplicaLogDirs } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../requests/index.ts";
import { NOT_CONFIGURED } from "./peer-requests.ts";
import type { BackupService } from "./ports.ts";

/** Passes the tagged field `backup` of AlterReplicaLogDirs, which requires ALTER on the cluster, to the service. */
export function withBackupRequests(
  plain: Handler<typeof alterReplicaLogDirs>,
  service: BackupService | null,
): Handler<typeof alterReplicaLogDirs> {
  return handler(alterReplicaLogDirs, (request, context, respond) => {
    if (request.backup === null) return plain.handle(request, context, respond);
    if (service === null) return respond({ results: [], backup: { response: NOT_CONFIGURED } });
    service.handleAdmin(request.backup, (backup) => respond({ results: [], backup }));
  });
}
