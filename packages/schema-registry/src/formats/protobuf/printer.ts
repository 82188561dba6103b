/**
 * Prints a syntax tree in the layout that Confluent Schema Registry returns: no comments, two spaces of indentation,
 * and declarations grouped by kind. The order of messages never changes, because records refer to them by index.
 */
import { LIMITS } from "../limits.ts";
import { quote } from "./literals.ts";
import {
  type Container,
  type Enum,
  type Extend,
  type Field,
  type File,
  isEdition,
  MAX_FIELD_NUMBER,
  type Message,
  type Method,
  type Option,
  type Range,
  type Reserved,
  type Service,
  SourceError,
  type Value,
} from "./syntax.ts";

export interface PrintOptions {
  /** Whether to omit extensions, extension ranges, and custom options other than Confluent's. */
  readonly ignoreExtensions?: boolean;
  /** Maximum length of the text. Indentation and full names can multiply the size of a schema. */
  readonly maxLength?: number;
}

export function printFile(file: File, options: PrintOptions = {}): string {
  return new Printer(file, options).parts.join("");
}

class Printer {
  readonly parts: string[] = [];
  #length = 0;
  #indent = "";
  readonly #edition: boolean;
  readonly #ignoreExtensions: boolean;
  readonly #maxLength: number;

  constructor(file: File, { ignoreExtensions = false, maxLength = LIMITS.schemaBytes }: PrintOptions) {
    this.#edition = isEdition(file.syntax);
    this.#ignoreExtensions = ignoreExtensions;
    this.#maxLength = maxLength;
    if (file.syntax) this.#line(`${this.#edition ? "edition" : "syntax"} = "${file.syntax}";`);
    if (file.package) this.#line(`package ${file.package};`);
    const imports = [undefined, "public", "weak"].flatMap((kind) => file.imports.filter((i) => i.modifier === kind));
    this.#section(imports, ({ modifier, path }) =>
      this.#line(`import ${modifier ? `${modifier} ` : ""}${quote(path)};`),
    );
    this.#options(file.options);
    this.#types(file);
    this.#extends(file);
    this.#section(file.services, (service) => this.#service(service));
  }

  #types(container: Container): void {
    this.#section([...container.messages, ...container.enums], (type) => {
      if ("values" in type) return this.#enum(type);
      this.#start(`message ${type.name} `);
      this.#messageBody(type);
    });
  }

  #extends(container: Container): void {
    if (!this.#ignoreExtensions) this.#section(container.extends, (extend) => this.#extend(extend));
  }

  #messageBody(message: Message): void {
    this.#block(() => {
      this.#section(message.reserved, (reserved) => this.#reserved(reserved));
      this.#options(message.options);
      this.#fields(message.fields, false);
      this.#section(message.oneofs, (oneof) => {
        this.#start(`oneof ${oneof.name} `);
        this.#block(() => {
          this.#options(oneof.options);
          this.#fields(oneof.fields, false);
          this.#fields(oneof.fields, true);
        });
      });
      this.#fields(message.fields, true);
      this.#section(this.#ignoreExtensions ? [] : message.extensions, ({ ranges, options }) => {
        this.#start(`extensions ${ranges.map(printRange).join(", ")}`);
        this.#inlineOptions(options);
        this.#write(";\n");
      });
      this.#extends(message);
      this.#types(message);
    });
  }

  #fields(fields: Field[], groups: boolean): void {
    const selected = fields.filter(({ group }) => (group !== undefined) === groups);
    this.#section(selected, (field) => this.#field(field));
  }

  #field({ label, type, mapKey, group, name, number, options }: Field): void {
    const declaration = group ? `group ${type}` : `${mapKey ? `map<${mapKey}, ${type}>` : type} ${name}`;
    this.#start(`${label ? `${label} ` : ""}${declaration} = ${number}`);
    this.#inlineOptions(options);
    this.#write(group ? " " : ";\n");
    if (group) this.#messageBody(group);
  }

  #enum(type: Enum): void {
    this.#start(`enum ${type.name} `);
    this.#block(() => {
      if (type.reserved.length + type.options.length + type.values.length > 0) this.#write("\n");
      for (const reserved of type.reserved) this.#reserved(reserved);
      for (const option of this.#visible(type.options)) this.#optionStatement(option);
      for (const { name, number, options } of type.values) {
        this.#start(`${name} = ${number}`);
        this.#inlineOptions(options);
        this.#write(";\n");
      }
    });
  }

  #extend({ type, fields }: Extend): void {
    this.#start(`extend ${type} `);
    this.#block(() => this.#section(fields, (field) => this.#field(field)));
  }

  #service(service: Service): void {
    const parameter = ({ stream, type }: Method["input"]) => `(${stream ? "stream " : ""}${type})`;
    this.#start(`service ${service.name} `);
    this.#block(() => {
      this.#options(service.options);
      this.#section(service.methods, ({ name, input, output, options: all }) => {
        const options = this.#visible(all);
        this.#start(`rpc ${name} ${parameter(input)} returns ${parameter(output)}${options.length > 0 ? " " : ";\n"}`);
        if (options.length > 0) this.#block(() => this.#options(options), "};\n");
      });
    });
  }

  #reserved({ items }: Reserved): void {
    const printName = (name: string) => (this.#edition && /^[A-Za-z_]\w*$/.test(name) ? name : quote(name));
    this.#line(
      `reserved ${items.map((item) => (typeof item === "string" ? printName(item) : printRange(item))).join(", ")};`,
    );
  }

  #options(options: Option[]): void {
    this.#section(this.#visible(options), (option) => this.#optionStatement(option));
  }

  #visible(options: Option[]): Option[] {
    return this.#ignoreExtensions ? options.filter(({ path }) => !/^\((?!confluent\.)/.test(path[0]!)) : options;
  }

  #optionStatement(option: Option): void {
    this.#start("option ");
    this.#option(option);
    this.#write(";\n");
  }

  #inlineOptions(all: Option[]): void {
    const options = this.#visible(all);
    if (options.length === 0) return;
    this.#write(" ");
    this.#compactList(options, (option) => this.#option(option));
  }

  #compactList<T>(items: T[], print: (item: T) => void): void {
    this.#write("[");
    if (items.length === 1) print(items[0]!);
    else this.#commaSeparated(items, print);
    this.#write("]");
  }

  #option({ path, value }: Option): void {
    this.#write(`${path.join(".")} = `);
    if (Array.isArray(value)) this.#compactList(value, (element) => this.#value(element));
    else this.#value(value);
  }

  #value(value: Value): void {
    if (typeof value === "string") this.#write(value);
    else if (Array.isArray(value)) {
      this.#write("[");
      this.#commaSeparated(value, (element) => this.#value(element));
      this.#write("]");
    } else {
      this.#write("{");
      this.#commaSeparated([...value], ([name, member]) => {
        this.#write(`${name}: `);
        this.#value(member);
      });
      this.#write("}");
    }
  }

  #commaSeparated<T>(items: T[], print: (item: T) => void): void {
    this.#indented(() => {
      for (const [index, item] of items.entries()) {
        this.#write(`${index > 0 ? "," : ""}\n${this.#indent}`);
        print(item);
      }
    });
    this.#write(`\n${this.#indent}`);
  }

  /**
   * Prints a line break and the items, if there are any. After a complete line, the break is a blank line, which is
   * indented like the enclosing declaration.
   */
  #section<T>(items: T[], print: (item: T) => void): void {
    if (items.length > 0) this.#write(this.parts.at(-1)?.endsWith("\n") ? `${this.#indent.slice(2)}\n` : "\n");
    for (const item of items) print(item);
  }

  #block(print: () => void, close = "}\n"): void {
    this.#write("{");
    const start = this.#length;
    this.#indented(print);
    this.#write(this.#length > start ? this.#indent + close : close);
  }

  #indented(print: () => void): void {
    const outer = this.#indent;
    this.#indent += "  ";
    print();
    this.#indent = outer;
  }

  #line(text: string): void {
    this.#start(`${text}\n`);
  }

  #start(text: string): void {
    this.#write(this.#indent + text);
  }

  #write(text: string): void {
    this.parts.push(text);
    this.#length += text.length;
    if (this.#length > this.#maxLength) {
      throw new SourceError(`the formatted schema is larger than ${this.#maxLength} bytes`);
    }
  }
}

function printRange({ from, to }: Range): string {
  return to === undefined ? `${from}` : `${from} to ${to < MAX_FIELD_NUMBER ? to : "max"}`;
}
