import { useEffect, useState } from "preact/hooks";
import { type Address, linkTo, parseAddress } from "./address.ts";

const CHANGED = "chronik-address";

/** Returns the current address and rerenders when it changes. */
export function useAddress(): Address {
  const [hash, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = () => setHash(location.hash);
    for (const event of ["hashchange", CHANGED]) addEventListener(event, follow);
    return () => {
      for (const event of ["hashchange", CHANGED]) removeEventListener(event, follow);
    };
  }, []);
  return parseAddress(hash);
}

/** Updates the address without a history entry, so that Back does not step through each typed character. */
export function replaceAddress(path: readonly string[], query: Readonly<Record<string, string | undefined>>): void {
  history.replaceState(history.state, "", linkTo(path, query));
  dispatchEvent(new Event(CHANGED));
}

export function goTo(path: readonly string[], query: Readonly<Record<string, string | undefined>> = {}): void {
  location.hash = linkTo(path, query);
}
