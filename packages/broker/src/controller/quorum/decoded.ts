import { ProtocolError } from "@chronik/kafka-protocol";

/** Returns undefined for malformed input from a peer. */
export function decoded<Value>(decode: () => Value): Value | undefined {
  try {
    return decode();
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
