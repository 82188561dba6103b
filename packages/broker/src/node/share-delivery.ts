import { type ShareGroupSettings, shareGroupOptions } from "../config/index.ts";
import { skippingClock } from "../controller/index.ts";
import type { MetadataImage } from "../metadata/index.ts";
import type { Services } from "../requests/index.ts";
import type { DeliveryPorts, SettingsKey } from "../share/index.ts";
import { ShareDelivery, settingsFor } from "../share/index.ts";

/** Creates the part of share groups that delivers the records of the partitions that this node leads. */
export function makeShareDelivery(
  { options, ports, image }: Pick<Services, "options" | "ports" | "image">,
  parts: Pick<DeliveryPorts, "store" | "deadLetters" | "syncMetadata" | "stalls">,
): ShareDelivery {
  const { clock, timers, clientTime, decompression, logger } = ports;
  const cache = new WeakMap<SettingsKey, { readonly image: MetadataImage; readonly settings: ShareGroupSettings }>();
  const settings = (key: SettingsKey): ShareGroupSettings => {
    if (key.topicId === undefined) return settingsFor(image(), options, key);
    if (cache.get(key)?.image !== image())
      cache.set(key, { image: image(), settings: settingsFor(image(), options, key) });
    return cache.get(key)!.settings;
  };
  const deliveryPorts: DeliveryPorts = {
    ...parts,
    timers,
    decompression,
    logger,
    clientClock: clientTime === undefined ? clock : skippingClock(clock, clientTime),
    clientTimers: clientTime?.timers ?? timers,
    settings,
  };
  return new ShareDelivery(deliveryPorts, shareGroupOptions(options));
}
