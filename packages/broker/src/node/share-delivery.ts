import { shareGroupOptions, shareGroupSettings } from "../config/index.ts";
import { skippingClock } from "../controller/index.ts";
import type { Services } from "../requests/index.ts";
import type { DeliveryPorts } from "../share/index.ts";
import { ShareDelivery } from "../share/index.ts";

/** Creates the part of share groups that delivers the records of the partitions that this node leads. */
export function makeShareDelivery(
  { options, ports, image }: Pick<Services, "options" | "ports" | "image">,
  parts: Pick<DeliveryPorts, "store" | "deadLetters" | "syncMetadata" | "stalls">,
): ShareDelivery {
  const { clock, timers, clientTime, decompression, logger } = ports;
  const deliveryPorts: DeliveryPorts = {
    ...parts,
    timers,
    decompression,
    logger,
    clientClock: clientTime === undefined ? clock : skippingClock(clock, clientTime),
    clientTimers: clientTime?.timers ?? timers,
    settings: (groupId) => shareGroupSettings(image().groupConfigs.get(groupId)?.configs, options),
  };
  return new ShareDelivery(deliveryPorts, shareGroupOptions(options));
}
