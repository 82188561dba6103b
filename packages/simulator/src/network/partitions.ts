/** Network partitions, expressed as the directed links that they block. */
import type { Way } from "./sim-network.ts";

/** Blocks both directions between the two sides. */
export function split(side: readonly string[], others: readonly string[]): Way[] {
  return side.flatMap((one) =>
    others.flatMap((other): Way[] => [
      [one, other],
      [other, one],
    ]),
  );
}

/** Blocks traffic from one side to the other and leaves the reverse direction open. */
export function oneWay(from: readonly string[], to: readonly string[]): Way[] {
  return from.flatMap((one) => to.map((other): Way => [one, other]));
}

/**
 * Lets each host reach only its two neighbors. Blocks links only with four or more hosts. With five, every host sees a
 * different majority.
 */
export function ring(hosts: readonly string[]): Way[] {
  return hosts.flatMap((one, at) =>
    hosts.flatMap((other, otherAt): Way[] => {
      const distance = Math.abs(at - otherAt);
      return distance <= 1 || distance === hosts.length - 1 ? [] : [[one, other]];
    }),
  );
}
