import { createPrivateKey } from "node:crypto";
import jks, { type KeyEntry, type TrustedKeyEntry } from "jks-js";
import { type EncodedStore, type StoreContents, WrongPasswordError } from "./store-contents.ts";

/**
 * Opens a JKS file as Java does: without a password, its integrity is not checked, and a truststore trusts the
 * certificate of a key entry but not that certificate's issuers.
 *
 * @throws WrongPasswordError, or Error if the file is malformed.
 */
export function openJks({ bytes, password, keyPassword }: EncodedStore): StoreContents {
  const entries = entriesOf(bytes, password);
  if (keyPassword === null) {
    const certificates = entries.flatMap((entry) => ("chain" in entry ? entry.chain.slice(0, 1) : [entry.cert]));
    return { keys: [], certificates: certificates.map(({ value }) => value) };
  }
  const keyEntries = entries.filter((entry) => "chain" in entry).sort((a, b) => (a.alias < b.alias ? -1 : 1));
  return {
    keys: keyEntries.map((entry) => keyOf(entry, keyPassword)),
    certificates: keyEntries.flatMap(({ chain }) => chain.map(({ value }) => value)),
  };
}

function entriesOf(bytes: Uint8Array, password: string): (KeyEntry | TrustedKeyEntry)[] {
  try {
    return jks.parseJks(Buffer.from(bytes), password);
  } catch (error) {
    if (error instanceof RangeError) throw new Error("it is truncated");
    if (/^Password verification/.test((error as Error).message))
      throw new WrongPasswordError("storePassword", "the file");
    throw error;
  }
}

function keyOf({ alias, protectedPrivateKey }: KeyEntry, password: string): Uint8Array {
  const subject = `the key ${JSON.stringify(alias)}`;
  try {
    return createPrivateKey(jks.decrypt(protectedPrivateKey, password)).export({ type: "pkcs8", format: "der" });
  } catch (cause) {
    if (/^Cannot recover key/.test((cause as Error).message)) throw new WrongPasswordError("keyPassword", subject);
    throw new Error(`${subject} is not an RSA, EC or DSA key`, { cause });
  }
}
