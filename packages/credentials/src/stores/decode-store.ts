import { decryptKey } from "./encrypted-key.ts";
import { openJks } from "./jks.ts";
import { openPkcs12 } from "./pkcs12.ts";
import { type DecodedStore, type EncodedStore, WrongPasswordError } from "./store-contents.ts";

/** Decodes a store. This takes up to a second of CPU time, so nodes call it on a worker thread. */
export function decodeStore(store: EncodedStore): DecodedStore {
  try {
    if (store.format === "JKS") return openJks(store);
    if (store.format === "PKCS12") return openPkcs12(store);
    return { keys: [decryptKey(store.bytes, store.keyPassword ?? "")], certificates: [] };
  } catch (error) {
    const failure = error instanceof WrongPasswordError ? error.which : "unreadable";
    return { failure, message: (error as Error).message };
  }
}
