/** Generates the requests of one sequence. They depend only on the seed and on Chronik's earlier responses. */
import type { SeededRandom } from "../../../packages/testkit/src/seeded-random.ts";
import type { Request } from "./endpoint.ts";
import type { Family, Member } from "./schemas/family.ts";

type Fields = Record<string, unknown>;

/** An id that neither registry has issued. */
export const UNKNOWN_ID = 2_000_000_000;
const UNKNOWN_GUID = "00000000-0000-0000-0000-000000000000";
const LEVELS = ["BACKWARD", "FORWARD", "FULL"].flatMap((level) => [level, `${level}_TRANSITIVE`]);

export interface SequenceOptions {
  /** Starts the name of every subject. */
  readonly prefix: string;
  /** Whether other clients use the registry, so that global settings and unfiltered lists are off limits. */
  readonly isShared: boolean;
  /** Whether to send only the requests whose outcome depends on the format. */
  readonly isSchemasOnly: boolean;
}

/** What Chronik's responses have contained so far. */
export interface Seen {
  readonly ids: readonly number[];
  readonly guids: readonly string[];
}

export class Sequence {
  /** Every subject that the requests can change. */
  readonly subjects: readonly string[];
  readonly #random: SeededRandom;
  readonly #family: Family;
  readonly #options: SequenceOptions;
  readonly #seen: Seen;
  readonly #dependencies: readonly string[];
  /** The bodies of earlier registrations. Sending one again finds more than a new combination would. */
  readonly #sent: Fields[] = [];
  /** Each sequence uses only some features, so that it combines those more often. */
  readonly #uses: Readonly<Record<"metadata" | "rules" | "imports" | "globals" | "invalid" | "normalize", boolean>>;

  constructor(random: SeededRandom, family: Family, options: SequenceOptions, seen: Seen) {
    this.#random = random;
    this.#family = family;
    this.#options = options;
    this.#seen = seen;
    this.#dependencies = family.dependencies.map((_, index) => `${options.prefix}dependency${index}`);
    this.subjects = [...["a", "b", "c/ü"].map((name) => options.prefix + name), ...this.#dependencies];
    const uses = (percent: number): boolean => random.percent(percent) && !options.isSchemasOnly;
    this.#uses = {
      metadata: uses(45),
      rules: uses(5),
      imports: uses(30),
      globals: uses(30) && !options.isShared,
      invalid: uses(30),
      normalize: random.percent(50),
    };
  }

  *requests(): Generator<Request> {
    const random = this.#random;
    for (const [index, dependency] of this.#family.dependencies.entries()) {
      yield { method: "POST", path: `/subjects/${this.#dependencies[index]}/versions`, body: this.#body(dependency) };
    }
    if (random.percent(60)) {
      const body = { compatibility: random.percent(50) ? "NONE" : random.pick(LEVELS) };
      yield { method: "PUT", path: `/config/${this.subjects[0]}`, body };
    }
    const general = this.#options.isSchemasOnly ? 0 : 1;
    const kinds: [weight: number, generate: () => Request | Request[]][] = [
      [10, () => this.#register()],
      [4, () => this.#lookUp()],
      [general ? 3 : 10, () => this.#checkCompatibility()],
      [2, () => this.#readVersion()],
      [2, () => this.#configure()],
      [5 * general, () => this.#read()],
      [4 * general, () => this.#delete()],
      [general, () => this.#setMode()],
      [this.#uses.imports ? 3 : 0, () => this.#import()],
      [this.#uses.invalid ? 3 : 0, () => this.#invalid()],
    ];
    const choices = kinds.flatMap(([weight, generate]) => Array<typeof generate>(weight).fill(generate));
    yield this.#register();
    for (let left = random.between(12, 36); left > 0; left--) yield* [random.pick(choices)()].flat();
    yield this.#listAll();
  }

  #listAll(): Request {
    return { method: "GET", path: `/schemas?deleted=true&subjectPrefix=${this.#options.prefix}` };
  }

  #register(subject = this.#subject(), members: Fields = {}): Request {
    const body = this.#candidate();
    this.#sent.push(body);
    const version = this.#uses.metadata ? this.#maybe(15, -1, -1, 0, 1, 2, 3) : undefined;
    const query = this.#query({ normalize: this.#normalize(), format: this.#format(5) });
    return { method: "POST", path: `/subjects/${subject}/versions${query}`, body: { ...body, version, ...members } };
  }

  #lookUp(): Request {
    const query = this.#query({ normalize: this.#normalize(), deleted: this.#flag(), format: this.#format(10) });
    return { method: "POST", path: `/subjects/${this.#subject()}${query}`, body: this.#candidate() };
  }

  #checkCompatibility(): Request {
    const version = this.#random.percent(60) ? `/${this.#version()}` : "";
    const query = this.#query({ normalize: this.#normalize(), verbose: this.#flag() });
    const path = `/compatibility/subjects/${this.#subject()}/versions${version}${query}`;
    return { method: "POST", path, body: this.#candidate() };
  }

  #readVersion(): Request {
    const query = this.#query({ deleted: this.#flag(), format: this.#format(60) });
    const suffix = this.#maybe(30, "/schema") ?? "";
    return { method: "GET", path: `/subjects/${this.#subject()}/versions/${this.#version()}${suffix}${query}` };
  }

  #read(): Request {
    const { prefix, isShared } = this.#options;
    const subject = this.#subject();
    const id = this.#id();
    const guid = this.#guid();
    const deleted = this.#flag();
    const format = this.#format(20);
    const page = { offset: this.#maybe(15, 0, 1, 2), limit: this.#maybe(15, -1, 0, 1, 2) };
    const prefixes = [prefix, `${prefix}a`, `${prefix}d`, `:.:${prefix}`, `:*:${prefix}`];
    const subjectPrefix = this.#maybe(isShared ? 100 : 50, ...prefixes);
    const holder = { subject: this.#maybe(30, decodeURIComponent(this.#subject())) };
    const property = { key: this.#maybe(90, "major", "owner"), value: this.#maybe(90, "1", "2", "shop") };
    const filters = { latestOnly: this.#flag(), aliases: this.#flag(), ruleType: this.#maybe(5, "CEL") };
    const referenced = this.#random.pick([...this.#dependencies, subject]);
    const [path, parameters] = this.#random.pick<[string, Fields]>([
      ["/subjects", { subjectPrefix, deleted, deletedOnly: this.#flag(), ...page }],
      ["/schemas", { subjectPrefix, deleted, format, ...filters, ...page }],
      [
        `/subjects/${subject}/versions`,
        { deleted, deletedOnly: this.#flag(), deletedAsNegative: this.#flag(), ...page },
      ],
      [`/subjects/${referenced}/versions/${this.#version()}/referencedby`, { deleted, ...page }],
      [`/subjects/${subject}/metadata`, { deleted, format, ...property }],
      [`/schemas/ids/${id}`, { format, fetchMaxId: isShared ? undefined : this.#flag(), ...holder }],
      [`/schemas/ids/${id}/schema`, { format, ...holder }],
      [`/schemas/ids/${id}/subjects`, { deleted, ...holder, ...page }],
      [`/schemas/ids/${id}/versions`, { deleted, ...holder, ...page }],
      [`/schemas/guids/${guid}`, { format }],
      [`/schemas/guids/${guid}/ids`, {}],
      [`/config${this.#scope()}`, { defaultToGlobal: this.#flag() }],
      [`/mode${this.#scope()}`, { defaultToGlobal: this.#flag() }],
      this.#random.pick<[string, Fields]>([
        ["/", {}],
        ["/schemas/types", {}],
        ["/contexts", { contextPrefix: this.#maybe(30, ".", ".x"), ...page }],
        [`/contexts/:.:/subjects/${subject}/versions`, {}],
        [`/subjects/${subject}/versions/${this.#version()}`, { referenceFormat: "qualified" }],
      ]),
    ]);
    return { method: "GET", path: path + this.#query(parameters) };
  }

  #delete(): Request[] {
    const path = `/subjects/${this.#subject()}${this.#random.percent(65) ? `/versions/${this.#version()}` : ""}`;
    const queries = this.#random.pick([[""], [""], ["?permanent=true"], ["", "?permanent=true"]]);
    return queries.map((query) => ({ method: "DELETE", path: path + query }));
  }

  #configure(): Request {
    const path = `/config${this.#scope()}`;
    if (this.#random.percent(15)) return { method: "DELETE", path };
    const body: Fields = {
      compatibility: this.#maybe(75, ...LEVELS, "NONE", "NONE", "full"),
      compatibilityPolicy: this.#maybe(this.#family.schemaType === "JSON" ? 40 : 5, "STRICT", "LENIENT", "lenient"),
      normalize: this.#uses.normalize ? this.#maybe(25, true, true, false, null) : undefined,
    };
    if (this.#options.isSchemasOnly) return { method: "PUT", path, body };
    const alias = this.#maybe(12, ...this.subjects.slice(0, 3), "", null);
    // Confluent can reach a subject with a slash only by its own name, so that name must not be an alias too.
    body.alias = path.includes("%2F") ? undefined : alias;
    const rare = ["validateFields", "validateNewSchemas", "validateRules"];
    for (const name of rare) body[name] = this.#maybe(4, true, false, null);
    body.aliasForDeks = this.#maybe(2, "keys");
    if (this.#uses.metadata) {
      body.compatibilityGroup = this.#maybe(30, "major", "major", "", null);
      body.defaultMetadata = this.#maybe(25, this.#metadata(), this.#metadata(), null);
      body.overrideMetadata = this.#maybe(25, this.#metadata(), this.#metadata(), null);
    }
    if (this.#uses.rules) body[this.#random.pick(["defaultRuleSet", "overrideRuleSet"])] = this.#ruleSet(20);
    return { method: "PUT", path, body };
  }

  #setMode(): Request | Request[] {
    const path = `/mode${this.#scope()}`;
    if (this.#random.percent(30)) {
      return { method: "DELETE", path: path + this.#query({ recursive: this.#flag() }) };
    }
    const mode = this.#random.pick(["READWRITE", "readwrite", "READONLY", "READONLY_OVERRIDE", "IMPORT", null]);
    return [{ method: "PUT", path: path + this.#query({ force: this.#flag() }), body: { mode } }, this.#listAll()];
  }

  #import(): Request[] {
    const subject = this.#subject();
    const path = this.#uses.globals && this.#random.percent(30) ? "/mode" : `/mode/${subject}`;
    const unused = Math.max(0, ...this.#seen.ids) + 10;
    const imports = Array.from({ length: this.#random.between(1, 3) }, (_, index) =>
      this.#register(subject, {
        id: this.#random.percent(75) ? unused + index : this.#maybe(80, ...this.#seen.ids),
        // Confluent replaces a version that exists, which ends the sequence.
        version: this.#maybe(10, 1, 2, 3) ?? this.#maybe(65, unused + 2 * index, unused + 2 * index, -1),
      }),
    );
    return [
      { method: "PUT", path: path + this.#query({ force: this.#maybe(85, true) }), body: { mode: "IMPORT" } },
      this.#listAll(),
      ...imports,
      ...(this.#random.percent(85) ? [{ method: "DELETE", path }] : []),
    ];
  }

  #invalid(): Request {
    const random = this.#random;
    const subject = this.#subject();
    const post = random.pick([
      `/subjects/${subject}/versions`,
      `/subjects/${subject}`,
      `/compatibility/subjects/${subject}/versions`,
      `/compatibility/subjects/${subject}/versions/latest?verbose=true`,
    ]);
    const reference = { name: "missing", subject: `${this.#options.prefix}missing`, version: 1 };
    const members = random.pick<Fields>([
      ...[undefined, null, "", " ", "{", 5, {}, []].map((schema) => ({ schema })),
      ...["XML", "avro", "", null, 1, {}].map((schemaType) => ({ schemaType })),
      ...[null, {}, "x", [{}], [null], [5], [reference]].map((references) => ({ references })),
      ...[0, -2, "1", null].map((version) => ({ references: [{ ...reference, version }] })),
      ...[0, -1, -2, null, "x", {}, 99, 2 ** 31].map((id) => ({ id })),
      ...[-2, 99, "1", 1.5, null, "x", true].map((version) => ({ version })),
      ...[null, [], "x", { other: 1 }, { tags: { a: "x" } }, { sensitive: "x" }].map((metadata) => ({ metadata })),
      ...[{ a: 1, b: true }, { a: null }, { a: {} }, []].map((properties) => ({ metadata: { properties } })),
      ...[null, [], { domainRules: [{ kind: "x" }] }, { domainRules: {} }].map((ruleSet) => ({ ruleSet })),
      { unknown: 1 },
    ]);
    const config = random.pick<Fields>([
      ...["SOME", "", null, 1, {}].map((compatibility) => ({ compatibility })),
      ...["true", "x", 1, {}].map((normalize) => ({ normalize })),
      {},
      { unknown: 1 },
      { compatibilityLevel: "FULL" },
      { compatibilityPolicy: "SOME" },
      { compatibilityGroup: 1 },
      { alias: [] },
      { defaultMetadata: "x" },
    ]);
    const version = random.pick(["0", "-2", "x", "1.0", "2147483648", "LATEST", "+1", "01", "%201"]);
    const name = random.pick([`${this.#options.prefix}%01`, "__GLOBAL", "__EMPTY"]);
    const method = random.pick(["GET", "DELETE"]);
    return random.pick<Request>([
      ...Array<Request>(6).fill({ method: "POST", path: post, body: { ...this.#candidate(), ...members } }),
      ...Array<Request>(3).fill({ method: "PUT", path: `/config${this.#scope()}`, body: config }),
      { method: "POST", path: post, rawBody: random.pick(["", "null", "{", "[]", '"x"', "1"]) },
      { method: "PUT", path: `/config/${subject}`, rawBody: random.pick(["", "null", "{", "[]"]) },
      { method: "PUT", path: `/mode/${subject}`, body: { mode: random.pick(["x", "", "FORWARD", 1, {}, undefined]) } },
      { method, path: `/subjects/${subject}/versions/${version}` },
      { method: "POST", path: `/compatibility/subjects/${subject}/versions/${version}`, body: this.#candidate() },
      { method: "POST", path: `/subjects/${name}${random.pick(["", "/versions"])}`, body: this.#candidate() },
      { method: "PUT", path: `/${random.pick(["config", "mode"])}/${name}`, body: { mode: "READWRITE" } },
      { method, path: random.pick([`/subjects/${name}/versions/1`, `/config/${name}`, `/mode/${name}`]) },
      { method: "GET", path: `/subjects/${subject}/versions?${random.pick(["limit=x", "offset=-1", "limit="])}` },
      { method: "GET", path: `/subjects/${subject}/versions?deleted=${random.pick(["TRUE", "1", ""])}` },
      { method: "GET", path: `/schemas/ids/${random.pick(["x", "-1", "1.5", "2147483648"])}` },
      { method: "GET", path: `/schemas/guids/x${random.pick(["", "/ids"])}` },
      { method, path: random.pick(["/unknown", "/subjects/a/unknown", "/compatibility/subjects/a/versions"]) },
      { method: "PUT", path: `/subjects/${subject}`, body: {} },
    ]);
  }

  #candidate(): Fields {
    const random = this.#random;
    const isRepeated = this.#sent.length > 0 && random.percent(35);
    const body = isRepeated ? { ...random.pick(this.#sent) } : this.#body(random.pick(this.#family.schemas));
    if (this.#uses.metadata && random.percent(40)) body.metadata = this.#maybe(80, this.#metadata());
    if (this.#uses.metadata && random.percent(5)) return { metadata: this.#metadata() };
    if (this.#uses.rules) body.ruleSet = this.#ruleSet(15);
    return body;
  }

  #body({ schema, references }: Member): Fields {
    const { schemaType, dependencies } = this.#family;
    const listed = references.map((index) => ({
      name: dependencies[index]!.name,
      subject: this.#dependencies[index],
      version: this.#random.percent(10) ? -1 : 1,
    }));
    return {
      schemaType: schemaType === "AVRO" ? this.#maybe(50, schemaType) : schemaType,
      references: listed.length === 0 ? this.#maybe(20, []) : this.#random.percent(15) ? listed.reverse() : listed,
      schema,
    };
  }

  #metadata(): Fields {
    const properties = {
      owner: this.#maybe(40, "shop", "päy", ""),
      major: this.#maybe(50, "1", "2"),
      "confluent:version": this.#maybe(12, "0", "1", "2", "3", "x"),
      10: this.#maybe(5, "ten"),
      9: this.#maybe(5, "nine"),
    };
    return {
      properties: this.#maybe(80, properties),
      tags: this.#maybe(20, { "**.card": ["PII", "PCI", "PII"] }, { "**.name": ["PII"], "**.card": [] }, {}),
      sensitive: this.#maybe(10, ["owner"], ["owner", "major"], []),
    };
  }

  #ruleSet(percent: number): Fields | undefined {
    const rule = { name: "positive", kind: "CONDITION", mode: "WRITE", type: "CEL", expr: "message.total > 0" };
    return this.#maybe<Fields>(percent, { domainRules: [rule] }, {});
  }

  #subject(): string {
    const [a, b, c] = this.subjects;
    if (this.#options.isSchemasOnly) return this.#random.pick([a!, a!, b!]);
    const subject = this.#maybe(12, ...this.#dependencies) ?? this.#random.pick([a!, a!, a!, a!, b!, b!, c!]);
    return (this.#maybe(2, ":.:") ?? "") + encodeURIComponent(subject);
  }

  /** Returns the end of the path of a setting, which is empty for the global one. */
  #scope(): string {
    return this.#uses.globals && this.#random.percent(45) ? (this.#maybe(10, "/:.:") ?? "") : `/${this.#subject()}`;
  }

  #version(): string | number {
    return this.#random.pick([1, 1, 1, 2, 2, 3, "latest", "latest", -1]);
  }

  #id(): number {
    return this.#maybe(95, ...this.#seen.ids) ?? UNKNOWN_ID;
  }

  #guid(): string {
    const guid = this.#maybe(95, ...this.#seen.guids) ?? UNKNOWN_GUID;
    return this.#maybe(10, guid.toUpperCase(), guid.replaceAll("-", "")) ?? guid;
  }

  #format(percent: number): string | undefined {
    return this.#maybe(percent, "resolved", "resolved", "serialized", "serialized", "ignore_extensions", "other", "");
  }

  #normalize(): boolean | undefined {
    return this.#uses.normalize ? this.#maybe(50, true, true, true, false) : undefined;
  }

  #flag(): boolean | undefined {
    return this.#maybe(40, true, true, true, false);
  }

  /** Returns one of the values with the given probability, and otherwise undefined. */
  #maybe<const T>(percent: number, ...values: T[]): T | undefined {
    return values.length > 0 && this.#random.percent(percent) ? this.#random.pick(values) : undefined;
  }

  #query(parameters: Fields): string {
    const given = Object.entries(parameters).filter(([, value]) => value !== undefined);
    const pairs = given.map(([name, value]): [string, string] => [name, String(value)]);
    return pairs.length === 0 ? "" : `?${new URLSearchParams(pairs)}`;
  }
}
