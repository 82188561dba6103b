import type { AnyApi, Fields } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import { ByteSink } from "./byte-sink.ts";
import {
  type KnownValues,
  oddInt64,
  oddNumber,
  oddText,
  plausibleCount,
  plausibleFlag,
  plausibleNumber,
  plausibleText,
  plausibleUuid,
  recordBatch,
} from "./values.ts";

type FieldSpec = Fields[string];

/** Maximum request size. The node's cost for a request must be proportional to its size. */
const FRAME_BYTES_MAX = 64 * 1024;
const REPEATED = [2, 10, 100, 1000, 20_000];
const MANY = 500;
const CLAIMED_COUNTS = [-2, -1, 0, 1, 1000, 2 ** 24, 2 ** 31 - 1];

/** Probability of each kind of mutation wherever it applies. */
interface MutationRates {
  /** Valid but unusual values. */
  readonly odd: number;
  /** Invalid lengths, counts and nulls. */
  readonly broken: number;
}

const MUTATION_PROFILES: readonly MutationRates[] = [
  { odd: 0, broken: 0 },
  { odd: 0.05, broken: 0 },
  { odd: 0.3, broken: 0 },
  { odd: 0.05, broken: 0.03 },
];

/**
 * Generates a request from the API's schema, without the length prefix. The result ranges from valid to malformed, and
 * is determined by the state of `random` and `known`.
 */
export function writeRequest(
  { api, version }: { readonly api: AnyApi; readonly version: number },
  known: KnownValues,
  random: SeededRandom,
  rates: MutationRates = random.pick(MUTATION_PROFILES),
): Buffer {
  const writer = new RequestWriter({ version, flexible: version >= api.flexibleFrom, rates, known, random });
  writer.header(api.key);
  writer.struct(api.request.fields);
  const frame = writer.sink.copy();
  if (rates.broken === 0) return frame;
  if (random.chance(0.2)) return frame.subarray(0, random.below(frame.length + 1));
  return random.chance(0.1) ? Buffer.concat([frame, Buffer.alloc(1 + random.below(100))]) : frame;
}

class RequestWriter {
  readonly sink = new ByteSink();
  readonly #version: number;
  readonly #flexible: boolean;
  readonly #rates: MutationRates;
  readonly #known: KnownValues;
  readonly #random: SeededRandom;

  constructor(request: {
    readonly version: number;
    readonly flexible: boolean;
    readonly rates: MutationRates;
    readonly known: KnownValues;
    readonly random: SeededRandom;
  }) {
    this.#version = request.version;
    this.#flexible = request.flexible;
    this.#rates = request.rates;
    this.#known = request.known;
    this.#random = request.random;
  }

  header(apiKey: number): void {
    this.sink.int16(apiKey);
    this.sink.int16(this.#version);
    this.sink.int32(CORRELATION_ID);
    // The client id uses the non-compact encoding in every version.
    this.sink.int16(4);
    this.sink.raw(Buffer.from("fuzz"));
    if (this.#flexible) this.#unknownTags();
  }

  struct(fields: Fields): void {
    const present = Object.entries(fields).filter(([, { versions }]) => isIn(versions, this.#version));
    for (const [name, field] of present) if (field.tag === null) this.#field(name, field);
    if (!this.#flexible) return;
    const tagged = present.filter(([, field]) => field.tag !== null && this.#random.chance(0.5));
    if (tagged.length === 0) return this.#unknownTags();
    tagged.sort(([, a], [, b]) => a.tag! - b.tag!);
    this.sink.uvarint(tagged.length);
    for (const [name, field] of tagged) this.#tagged(name, field);
  }

  /** A tagged field is preceded by its size, so it is encoded into a separate buffer first. */
  #tagged(name: string, field: FieldSpec): void {
    const writer = new RequestWriter({
      version: this.#version,
      flexible: this.#flexible,
      rates: this.#rates,
      known: this.#known,
      random: this.#random,
    });
    writer.#field(name, field);
    this.sink.uvarint(field.tag!);
    this.sink.uvarint(this.#isBroken() ? this.#random.pick(CLAIMED_COUNTS) : writer.sink.length);
    this.sink.raw(writer.sink.copy());
  }

  #unknownTags(): void {
    const count = this.#isOdd() ? 1 + this.#random.below(3) : 0;
    this.sink.uvarint(count);
    for (let tag = 0; tag < count; tag++) {
      this.sink.uvarint(100 + tag);
      this.#sized(this.#random.pick([0, 1, 50]), (length) => this.sink.raw(Buffer.alloc(length, 7)), "uvarint");
    }
  }

  #field(name: string, field: FieldSpec): void {
    const isNullable = isIn(field.nullable, this.#version);
    const isNull = isNullable ? this.#random.chance(0.15) : this.#isBroken();
    switch (field.kind) {
      case "struct":
        if (isNullable) this.sink.int8(isNull ? -1 : 1);
        if (!(isNullable && isNull)) this.struct(field.fields!);
        return;
      case "array":
        return isNull ? this.#null("int32") : this.#array(name, field.element!);
      case "string":
        return isNull ? this.#null("int16") : this.#text(name);
      case "bytes":
      case "records":
        return isNull ? this.#null("int32") : this.#bytes(field.kind);
      default:
        return this.#scalar(name, field.kind);
    }
  }

  #text(name: string): void {
    const text = this.#isOdd() ? oddText(this.#random) : plausibleText(name, this.#known, this.#random);
    this.#sized(text.length, () => this.sink.raw(text), "int16");
  }

  #bytes(kind: "bytes" | "records"): void {
    const bytes =
      kind === "records"
        ? recordBatch(this.#isOdd(), this.#known, this.#random)
        : Buffer.alloc(this.#random.below(40), 1);
    this.#sized(bytes.length, () => this.sink.raw(bytes), "int32");
  }

  /** Usually writes a few elements, but sometimes hundreds, or many copies of one. */
  #array(name: string, element: FieldSpec): void {
    const count = this.#isOdd() && this.#random.chance(0.3) ? MANY : plausibleCount(this.#known, this.#random);
    const writer = new RequestWriter({
      version: this.#version,
      flexible: this.#flexible,
      rates: this.#rates,
      known: this.#known,
      random: this.#random,
    });
    let start = 0;
    let written = 0;
    for (; written < count && this.sink.length + writer.sink.length < FRAME_BYTES_MAX / 2; written++) {
      start = writer.sink.length;
      writer.#field(name, element);
    }
    const last = writer.sink.copy(start);
    const again = written > 0 && this.#isOdd() ? this.#random.pick(REPEATED) : 0;
    const fits = this.sink.length + writer.sink.length + again * last.length < FRAME_BYTES_MAX;
    const repeated = fits ? again : 0;
    this.#sized(
      written + repeated,
      () => {
        this.sink.raw(writer.sink.copy());
        for (let index = 0; index < repeated; index++) this.sink.raw(last);
      },
      "int32",
    );
  }

  #scalar(name: string, kind: FieldSpec["kind"]): void {
    const isOdd = this.#isOdd();
    const number = isOdd ? oddNumber(this.#random) : plausibleNumber(name, this.#known, this.#random);
    switch (kind) {
      case "bool":
        return this.sink.int8(isOdd ? number : plausibleFlag(name, this.#random));
      case "int8":
        return this.sink.int8(number);
      case "int16":
      case "uint16":
        return this.sink.int16(number);
      case "int32":
      case "uint32":
        return this.sink.int32(number);
      case "int64":
        return this.sink.int64(isOdd ? oddInt64(this.#random) : BigInt(number));
      case "float64":
        return this.sink.float64(isOdd ? this.#random.pick([Number.NaN, Number.POSITIVE_INFINITY, -0]) : number);
      default:
        return this.sink.raw(plausibleUuid(this.#known, this.#random));
    }
  }

  /** Writes a length or count in this version's encoding, then the content. The length is sometimes wrong. */
  #sized(size: number, write: (size: number) => void, form: "int16" | "int32" | "uvarint"): void {
    const claimed = this.#isBroken() ? this.#random.pick(CLAIMED_COUNTS) : size;
    if (form === "uvarint") this.sink.uvarint(claimed);
    else if (this.#flexible) this.sink.uvarint(claimed + 1);
    else this.sink[form](claimed);
    write(size);
  }

  #null(form: "int16" | "int32"): void {
    if (this.#flexible) this.sink.uvarint(0);
    else this.sink[form](-1);
  }

  #isOdd(): boolean {
    return this.#random.chance(this.#rates.odd);
  }

  #isBroken(): boolean {
    return this.#random.chance(this.#rates.broken);
  }
}

export const CORRELATION_ID = 0x0badcafe;

function isIn({ min, max }: { readonly min: number; readonly max: number }, version: number): boolean {
  return version >= min && version <= max;
}
