import {
  confirmMoves,
  createRestorePoint,
  describeTopicRestore,
  releaseHolds,
  repairBackup,
  restoreTopic,
} from "@chronik/kafka-protocol/internal";
import { handler } from "../requests/index.ts";
import type { AddHandlers } from "../security/index.ts";
import { NOT_CONFIGURED } from "./peer-requests.ts";
import type { BackupOperations, TierReader } from "./ports.ts";

const OFF = { failure: { message: NOT_CONFIGURED } } as const;

/** Adds the backup operations, which the service implements. They fail if backup is off. */
export function addBackupHandlers(add: AddHandlers, service: BackupOperations | null, reader: TierReader | null): void {
  add(
    handler(confirmMoves, (request, _context, respond) => {
      const owner = service ?? reader;
      if (owner?.confirmMoves === undefined) respond(OFF);
      else owner.confirmMoves(request, respond);
    }),
    handler(releaseHolds, (request, _context, respond) => {
      if (service === null) respond(OFF);
      else service.releaseHolds(request, respond);
    }),
    handler(createRestorePoint, (request, _context, respond) => {
      if (service === null) respond(OFF);
      else service.createRestorePoint(request, respond);
    }),
    handler(restoreTopic, (request, _context, respond) => {
      if (service === null) respond(OFF);
      else service.restoreTopic(request, respond);
    }),
    handler(describeTopicRestore, (request, _context, respond) => {
      if (service === null) respond(OFF);
      else service.describeTopicRestore(request, respond);
    }),
    handler(repairBackup, (request, _context, respond) => {
      if (service === null) respond(OFF);
      else service.repairBackup(request, respond);
    }),
  );
}
