import type { DiskFetches, PartitionServices } from "../../partitions/index.ts";
import type { AddHandlers } from "../../security/index.ts";
import type { ShareDelivery } from "../delivery/share-delivery.ts";
import { shareAcknowledgeHandler } from "./share-acknowledge.ts";
import { shareFetchHandler } from "./share-fetch.ts";

/** Adds the APIs that deliver records to the members of share groups. */
export function addShareHandlers(
  add: AddHandlers,
  services: PartitionServices,
  { delivery, disk }: { readonly delivery: ShareDelivery; readonly disk: DiskFetches },
): void {
  add(shareFetchHandler({ services, delivery }, disk), shareAcknowledgeHandler({ services, delivery }));
}
