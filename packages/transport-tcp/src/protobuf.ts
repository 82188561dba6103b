/**
 * The runtime that the generated code imports: protobufjs, with 64-bit fields as JavaScript numbers. These are exact up
 * to 2^53 − 1, and the codecs reject larger values.
 *
 * The library's own switch for this, `util.Long`, is process-wide and would affect its other users. Instead, the
 * generated code gets a private reader, `util` and type registry.
 */
import protobuf from "protobufjs/minimal.js";

const VARINT_BYTES_MAX = 10;

class NumberReader extends protobuf.Reader {
  static override create(buffer: Uint8Array): NumberReader {
    return new NumberReader(buffer);
  }

  // @ts-expect-error: the library's types know Long alone.
  override uint64(): number {
    const { buf, len } = this;
    let value = 0;
    let scale = 1;
    for (const end = this.pos + VARINT_BYTES_MAX; this.pos < end; scale *= 128) {
      if (this.pos >= len) throw new RangeError(`a message ends at byte ${len}, within a number`);
      const byte = buf[this.pos++]!;
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
    throw new Error("a number has more than ten bytes");
  }
}

/** Clears the other members of a oneof. The library's version also deletes absent ones, each with a call into V8. */
function oneOfSetter(names: readonly string[]): (this: Record<string, unknown>, chosen: string) => void {
  return function (chosen) {
    for (const name of Object.keys(this)) if (name !== chosen && names.includes(name)) delete this[name];
  };
}

const { Writer } = protobuf;
const Reader = NumberReader as unknown as typeof protobuf.Reader;
/** The library's `util` without `Long`. */
const util: typeof protobuf.util = Object.create(protobuf.util, {
  Long: { value: undefined },
  oneOfSetter: { value: oneOfSetter },
});

export default { Reader, Writer, util, roots: {} as Record<string, protobuf.Root> };
