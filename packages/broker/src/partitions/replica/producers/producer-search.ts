/**
 * Asks the other nodes for a producer's sequence in a deleted topic, on behalf of a leader that had no replica of it.
 */

import type { NextSequence } from "../../../controller/index.ts";
import { decodeProducerResponse, encodePeerRequest } from "../../../controller/index.ts";
import type { MetadataImage } from "../../../metadata/index.ts";
import { LEVELS } from "../../../metadata/index.ts";
import type { Address, PeerNetwork } from "../../../ports.ts";
import type { AskOthers } from "./former-producers.ts";

export interface ProducerSearchOptions {
  readonly self: number;
  readonly image: () => MetadataImage;
  readonly addressOf: (node: number) => Address | undefined;
  readonly network: Pick<PeerNetwork, "ask">;
}

export function producerSearch({ self, image, addressOf, network }: ProducerSearchOptions): AskOthers {
  return (producer, known, done) => {
    const { nodes, featureLevel } = image();
    // Older versions do not respond.
    if (featureLevel < LEVELS.accidents) return false;
    const others = [...nodes].filter(([node, { fenced }]) => node !== self && !fenced);
    const addresses = others.map(([node]) => addressOf(node)).filter((address) => address !== undefined);
    let open = addresses.length;
    let responses = 0;
    for (const address of addresses) {
      network.ask(address, encodePeerRequest({ kind: "producer", ...producer }), (result) => {
        const next = result instanceof Error ? undefined : read(result);
        if (next !== undefined) responses++;
        if (next) known(next);
        if (--open === 0) done(responses === addresses.length);
      });
    }
    return addresses.length > 0;
  };
}

/** Returns undefined if the node is not ready or its response is malformed. */
function read(bytes: Uint8Array): NextSequence | null | undefined {
  try {
    return decodeProducerResponse(bytes);
  } catch {
    return undefined;
  }
}
