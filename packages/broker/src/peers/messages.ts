import { Codec, type Fields, type Infer, type InferInput, ProtocolError } from "@chronik/kafka-protocol";

/** The encoding of a request's body or of a response. */
export interface PeerMessage<Output = unknown, Input = Output> {
  encode(value: Input): Uint8Array;
  /**
   * Decodes the bytes from `offset` (default: 0) to the end.
   * @throws ProtocolError if they are malformed.
   */
  decode(bytes: Uint8Array, offset?: number): Output;
}

export type InputOf<Message extends PeerMessage> = Parameters<Message["encode"]>[0];
export type OutputOf<Message extends PeerMessage> = ReturnType<Message["decode"]>;

/** Declares a message. It has only one version, so a field that is added later needs a tag, which older nodes skip. */
export function peerMessage<F extends Fields>(name: string, fields: F): PeerMessage<Infer<F>, InferInput<F>> {
  const codec = new Codec({ name, versions: "0", flexible: "0+", fields });
  return { encode: (value) => codec.encode(value, 0), decode: (bytes, offset) => codec.decode(bytes, 0, offset) };
}

/** Converts between the fields of a message and another type. `fromFields` may throw a `ProtocolError`. */
export function mapMessage<Value, Output, Input>(
  message: PeerMessage<Output, Input>,
  toFields: (value: Value) => NoInfer<Input>,
  fromFields: (fields: Output) => NoInfer<Value>,
): PeerMessage<Value> {
  return {
    encode: (value) => message.encode(toFields(value)),
    decode: (bytes, offset) => fromFields(message.decode(bytes, offset)),
  };
}

export const EMPTY = new Uint8Array(0);

/** The receiver ignores any bytes after the kind. */
export const NO_BODY: PeerMessage<null> = { encode: () => EMPTY, decode: () => null };

export const RAW_BYTES: PeerMessage<Uint8Array> = {
  encode: (bytes) => bytes,
  decode: (bytes, offset) => bytes.subarray(offset),
};

/** Returns the error for malformed input, which comes from outside and must not be fatal. */
export function decodeMessage<Output>(
  message: PeerMessage<Output, never>,
  bytes: Uint8Array,
  offset = 0,
): Output | ProtocolError {
  try {
    return message.decode(bytes, offset);
  } catch (error) {
    if (error instanceof ProtocolError) return error;
    throw error;
  }
}
