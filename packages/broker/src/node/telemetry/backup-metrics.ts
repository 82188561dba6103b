import type { BackupStatus } from "../../backup/index.ts";
import { counter, gauge, type Metric } from "../../metrics/index.ts";

/** @param status Returns undefined if backup is off. */
export function backupMetrics(status: () => BackupStatus | undefined): readonly Metric[] {
  const ageSeconds = () => {
    const ageMs = status()?.ageMs;
    return ageMs === undefined ? undefined : ageMs < 0 ? Number.POSITIVE_INFINITY : ageMs / 1000;
  };
  return [
    gauge("chronik_backup_age_seconds", "Maximum age of committed data that is not in the backup", ageSeconds),
    counter("chronik_backup_uploaded_bytes_total", "Bytes that this node has uploaded", () => status()?.uploadedBytes),
    counter(
      "chronik_backup_failed_requests_total",
      "Requests to the object store that failed or timed out",
      () => status()?.failedRequests,
    ),
  ];
}
