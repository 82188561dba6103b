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
  type Message,
  type Method,
  type Option,
  type Range,
  type Reserved,
  type Service,
  SourceError,
  type Value,
} from "./syntax.ts";

export function printFile(file: File): string {
  return new Printer(file).text;
}

class Printer {
  text = "";
  #indent = "";
  readonly #edition: boolean;

  constructor(file: File) {
    this.#edition = file.syntax === "2023";
    if (file.syntax) this.#line(`${this.#edition ? "edition" : "syntax"} = "${file.syntax}";`);
    if (file.package) this.#line(`package ${file.package};`);
    const imports = [undefined, "public", "weak"].flatMap((kind) => file.imports.filter((i) => i.modifier === kind));
    this.#section(imports, ({ modifier, path }) =>
      this.#line(`import ${modifier ? `${modifier} ` : ""}${quote(path)};`),
    );
    this.#options(file.options);
    this.#types(file);
    this.#section(file.services, (service) => this.#service(service));
  }

  #types(container: Container): void {
    this.#section([...container.messages, ...container.enums], (type) => {
      if ("values" in type) return this.#enum(type);
      this.#start(`message ${type.name} `);
      this.#messageBody(type);
    });
    this.#section(container.extends, (extend) => this.#extend(extend));
  }

  #messageBody(message: Message): void {
    this.#block(() => {
      this.#section(message.reserved, (reserved) => this.#reserved(reserved));
      this.#options(message.options);
      this.#section(message.fields, (field) => this.#field(field));
      this.#section(message.oneofs, (oneof) => {
        this.#start(`oneof ${oneof.name} `);
        this.#block(() => {
          this.#options(oneof.options);
          this.#section(oneof.fields, (field) => this.#field(field));
        });
      });
      this.#section(message.extensions, ({ ranges, options }) => {
        this.#start(`extensions ${ranges.map(printRange).join(", ")}`);
        this.#inlineOptions(options);
        this.#write(";\n");
      });
      this.#types(message);
    });
  }

  #field({ label, type, mapKey, group, name, number, options }: Field): void {
    const declaration = group ? `group ${type}` : `${mapKey ? `map<${mapKey}, ${type}>` : type} ${name}`;
    this.#start(`${label ? `${label} ` : ""}${declaration} = ${number}`);
    const rank = (option: Option) => ["default", "json_name"].indexOf(option.path[0]!);
    this.#inlineOptions(options.toSorted((a, b) => rank(a) - rank(b)));
    this.#write(group ? " " : ";\n");
    if (group) this.#messageBody(group);
  }

  #enum(type: Enum): void {
    this.#start(`enum ${type.name} `);
    this.#block(() => {
      this.#write("\n");
      for (const reserved of type.reserved) this.#reserved(reserved);
      for (const option of type.options) this.#optionStatement(option);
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
      this.#section(service.methods, ({ name, input, output, options }) => {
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
    this.#section(options, (option) => this.#optionStatement(option));
  }

  #optionStatement(option: Option): void {
    this.#start("option ");
    this.#option(option);
    this.#write(";\n");
  }

  #inlineOptions(options: Option[]): void {
    if (options.length === 0) return;
    this.#write(" [");
    if (options.length === 1) this.#option(options[0]!);
    else this.#commaSeparated(options, (option) => this.#option(option));
    this.#write("]");
  }

  #option({ path, value }: Option): void {
    this.#write(`${path.join(".")} = `);
    this.#value(value);
  }

  #value(value: Value): void {
    if (typeof value === "string") this.#write(value);
    else if (Array.isArray(value)) {
      this.#write("[");
      this.#commaSeparated(value, (element) => this.#value(element));
      this.#write("]");
    } else {
      this.#write("{");
      this.#commaSeparated(value.entries, ([name, member]) => {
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
    if (items.length > 0) this.#write(`\n${this.#indent}`);
  }

  /** Prints a line break and the items, if there are any. After a complete line, the break is a blank line. */
  #section<T>(items: T[], print: (item: T) => void): void {
    if (items.length > 0) this.#write("\n");
    for (const item of items) print(item);
  }

  #block(print: () => void, close = "}\n"): void {
    this.#write("{");
    const start = this.text.length;
    this.#indented(print);
    this.#write(this.text.length > start ? this.#indent + close : close);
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
    this.text += text;
    // Indentation can multiply the size of a deeply nested schema.
    if (this.text.length > LIMITS.schemaBytes) {
      throw new SourceError(`the formatted schema is larger than ${LIMITS.schemaBytes} bytes`);
    }
  }
}

function printRange({ from, to }: Range): string {
  return from === to ? `${from}` : `${from} to ${to}`;
}
