/** Renders the API reference of one package as Markdown. */
import { join, relative } from "node:path";
import {
  type Comment,
  type CommentDisplayPart,
  type CommentTag,
  type DeclarationReflection,
  Reflection,
  ReflectionKind,
  ReflectionSymbolId,
  type SignatureReflection,
  type SomeType,
} from "typedoc";
import ts from "typescript";
import { code, fenced, joinBlocks, listItem, slug } from "./markdown.ts";
import { loadModel, type Model } from "./model.ts";
import { GROUPS, headingOf, isMethod, Outline, type Section } from "./outline.ts";
import { PAGES_DIRECTORY, type Package } from "./packages.ts";
import {
  baseOf,
  blockText,
  heritageOf,
  inlineText,
  isLiteral,
  referencedTypes,
  shortDefinition,
  signatureText,
  typeParametersText,
} from "./source-text.ts";
import type { SummaryList } from "./summary-lists.ts";

/** The text before the content of each supported block tag, in the order of the page. */
const TAG_LABELS: Readonly<Record<string, string>> = {
  "@defaultValue": "Default: ",
  "@returns": "**Returns:** ",
  "@throws": "**Throws:** ",
  "@example": "",
  "@see": "See ",
};

export interface ApiPage {
  readonly text: string;
  /** Missing doc comments, unsupported tags and broken links. */
  readonly problems: readonly string[];
}

export async function renderPage(package_: Package): Promise<ApiPage> {
  return new PageRenderer(package_, await loadModel(package_)).render();
}

class PageRenderer {
  readonly #package: Package;
  readonly #model: Model;
  readonly #outline: Outline;
  readonly #problems: Set<string>;
  /** The heading level of an export. Entry points have headings only if there are several. */
  readonly #level: string;
  /** The types that the current export has linked to or defined. Its later members do not repeat that. */
  readonly #mentioned = new Set<ts.Declaration>();

  constructor(package_: Package, model: Model) {
    this.#package = package_;
    this.#model = model;
    this.#outline = new Outline(package_, model);
    this.#problems = new Set(model.problems);
    this.#level = package_.entryPoints.length > 1 ? "###" : "##";
  }

  render(): ApiPage {
    const { name, description, directory } = this.#package;
    const text = joinBlocks([
      `# ${name} API`,
      `${description} The [README](${pathFromPage(join(directory, "README.md"))}) shows how to start.`,
      ...this.#outline.sections.flatMap((section) => this.#section(section)),
    ]);
    return { text, problems: [...this.#problems] };
  }

  #section({ module, exports, repeated, lists, summaries }: Section): string[] {
    const contents = (title: string, links: readonly string[]): string[] =>
      links.length === 0 ? [] : [listItem(`${title}: ${links.join(", ")}`)];
    const introduction = this.#text(module.comment?.summary);
    const endsWithList = /^- /m.test(introduction.split("\n\n").at(-1)!);
    const groups = Object.groupBy(exports, (reflection) => this.#outline.groupOf(reflection));
    return [
      this.#level === "##" ? "" : `## ${module.name}`,
      introduction,
      // Markdown would join two lists that follow each other.
      endsWithList ? "These are the exports:" : "",
      [
        ...GROUPS.flatMap((group) => contents(group, groups[group]?.map((item) => this.#link(item.name, item)) ?? [])),
        ...contents(
          "Listed briefly",
          [...summaries.keys()].map(({ title }) => `[${title}](#${slug(title)})`),
        ),
        ...contents(
          "Also exported here",
          repeated.map((item) => this.#link(item.name, item)),
        ),
      ].join("\n"),
      ...exports.flatMap((reflection) => this.#export(reflection)),
      ...[...lists].flatMap(([list, items]) => [
        `${this.#level} ${list.title}`,
        list.introduction,
        items.map((item) => listItem(`${code(item.name)}: ${this.#summary(item).split("\n\n")[0]}`)).join("\n"),
      ]),
      ...[...summaries].flatMap(([list, items]) => this.#summaryList(list, items)),
    ];
  }

  #summaryList({ title, introduction, names }: SummaryList, items: readonly DeclarationReflection[]): string[] {
    // The sections are not shown, but rendering them reports their missing doc comments and broken links.
    for (const item of items) this.#export(item);
    const lines = names.map((name) => {
      // A name can be both a constructor and the interface that describes its instances.
      const named = items.filter((item) => item.name === name);
      const item = named.find((candidate) => candidate.kindOf(ReflectionKind.Interface)) ?? named[0];
      if (item === undefined) this.#problems.add(`the list "${title}" names ${name}, which is not exported`);
      const text = this.#text((item?.comment ?? item?.signatures?.[0]?.comment)?.summary);
      const sentence = text.split(/(?<=\.)\s|\n(?=\n|- )/)[0]!.replace(/:$/, ".");
      const linksToThisList = new RegExp(`\\[([^\\]]*)\\]\\(#${slug(title)}\\)`, "g");
      return listItem(`${code(name)}: ${sentence.replace(linksToThisList, "$1")}`);
    });
    return [`${this.#level} ${title}`, `${introduction} Your editor shows the details.`, lines.join("\n")];
  }

  #export(reflection: DeclarationReflection): string[] {
    this.#mentioned.clear();
    const heading = `${this.#level} ${reflection.name}`;
    if (reflection.kindOf(ReflectionKind.Function)) return [heading, ...this.#signatures(reflection, reflection.name)];
    const node = this.#model.nodes.get(reflection)!;
    const members = this.#outline.membersOf(reflection);
    const constructors = members.filter((member) => member.kindOf(ReflectionKind.Constructor));
    const methods = members.filter(isMethod);
    const properties = members.filter((member) => !isMethod(member) && !constructors.includes(member));
    return [
      heading,
      ...this.#definition(reflection, node),
      this.#summary(reflection),
      ...this.#tags(reflection.comment),
      ...this.#relatedTypes(reflection, node),
      ...constructors.flatMap((member) => this.#signatures(member, `new ${reflection.name}`)),
      properties.map((property) => this.#property(property)).join("\n"),
      ...(reflection.signatures === undefined ? [] : this.#signatures(reflection, "")),
      ...methods.flatMap((method) => [
        `#${this.#level} ${headingOf(method)}`,
        ...this.#signatures(method, `${method.flags.isStatic ? "static " : ""}${nameWithMark(method)}`),
      ]),
    ];
  }

  /** Returns the code block of a constant, of an alias whose members are not listed, or of a generic type. */
  #definition(reflection: DeclarationReflection, node: ts.Declaration): string[] {
    if (ts.isVariableDeclaration(node)) {
      if (node.initializer !== undefined && isLiteral(node.initializer)) {
        return [fenced(`const ${reflection.name} = ${inlineText(node.initializer)}`)];
      }
      const type = node.type === undefined ? String(reflection.type) : blockText(node.type);
      // A long inferred type is harder to read than the description.
      return node.type === undefined && type.length > 80 ? [] : [fenced(`const ${reflection.name}: ${type}`)];
    }
    if (ts.isTypeAliasDeclaration(node) && reflection.children === undefined) return [fenced(blockText(node))];
    const typeParameters = typeParametersText(node);
    if (typeParameters === "" || reflection.kindOf(ReflectionKind.Class)) return [];
    return [fenced(`interface ${reflection.name}${typeParameters}`)];
  }

  #relatedTypes(reflection: DeclarationReflection, node: ts.Declaration): string[] {
    if (ts.isVariableDeclaration(node) || ts.isTypeAliasDeclaration(node)) {
      return reflection.children === undefined ? [this.#typeLinks("Types:", [node.type], reflection)] : [];
    }
    return heritageOf(node).map(({ token, types }) => {
      const bases = types.flatMap((type) => {
        const base = baseOf(this.#model.checker, type);
        const target = this.#outline.linkToNode(base);
        if (target !== undefined) return `[${code(inlineText(type))}](${target})`;
        // The members of the package's unexported types are listed as if they were declared here.
        return base.getSourceFile().isDeclarationFile ? code(inlineText(type)) : [];
      });
      const verb = token === ts.SyntaxKind.ExtendsKeyword ? "Extends" : "Implements";
      return bases.length === 0 ? "" : `${verb} ${bases.join(", ")}.`;
    });
  }

  #signatures(reflection: DeclarationReflection, name: string): string[] {
    return (reflection.signatures ?? []).flatMap((signature) => this.#signature(signature, name));
  }

  #signature(signature: SignatureReflection, name: string): string[] {
    const node = this.#model.nodes.get(signature) as ts.SignatureDeclaration | undefined;
    // A class without a constructor of its own has the default one, or that of `Error`.
    if (node === undefined) return name.startsWith("new ") ? [fenced(`${name}()`)] : [];
    if (node.getSourceFile().isDeclarationFile) return [];
    const owner = signature.parent;
    const comment = signature.comment ?? owner.comment;
    const isDescribed =
      comment !== undefined && (comment.summary.length > 0 || comment.getTag("@returns") !== undefined);
    if (!isDescribed && !owner.kindOf(ReflectionKind.Constructor)) this.#reportUndocumented(owner);
    const parameters = (signature.parameters ?? []).flatMap((parameter) => {
      const description = this.#text(parameter.comment?.summary);
      const fields = this.#fields(parameter.type);
      return description + fields === "" ? [] : listItem(`${code(parameter.name)}: ${description}${fields}`);
    });
    return [
      fenced(signatureText(name, signature, node)),
      this.#text(comment?.summary),
      parameters.join("\n"),
      this.#typeLinks("Types:", [...node.parameters.map(({ type }) => type), node.type], owner),
      ...this.#tags(comment),
    ];
  }

  #property(property: DeclarationReflection): string {
    const reflection = property.getSignature ?? property;
    if (reflection !== property && reflection.comment === undefined) this.#reportUndocumented(property);
    const node = (this.#model.nodes.get(reflection) as ts.PropertyDeclaration | undefined)?.type;
    const fields = this.#fields(reflection.type);
    const type = fields !== "" ? "object" : node === undefined ? String(reflection.type) : inlineText(node);
    const comment = reflection.comment ?? property.signatures?.[0]?.comment ?? callComment(reflection.type);
    const description = [this.#text(comment?.summary), ...this.#tags(comment)]
      .map((text) => (text.includes("```") ? `\n\n${text}\n\n` : text))
      .join(" ");
    const links = fields === "" ? this.#typeLinks("See", [node], property, description) : "";
    const text = `${description} ${links}`.replace(/\n\n +(?=See \[|`\w+` is )/, "\n\n").replace(/^ +|\s+$/g, "");
    const shownType = property.flags.isOptional ? type.replace(/^\((.*)\) \| undefined$| \| undefined$/, "$1") : type;
    const label = code(`${property.flags.isStatic ? "static " : ""}${nameWithMark(property)}: ${shownType}`);
    return listItem(`${label}${text === "" ? "" : `: ${text}`}${fields}`);
  }

  /** Returns a nested list for an inline object type whose members have doc comments. */
  #fields(type: SomeType | undefined): string {
    const members = type?.type === "reflection" ? this.#outline.membersOf(type.declaration) : [];
    if (members.some(isMethod) || members.every((member) => member.comment === undefined)) return "";
    return members.map((member) => `\n${this.#property(member)}`).join("");
  }

  /**
   * Links to the types in a signature, because code cannot contain links, and defines the short ones that are not
   * exported. Omits those that `text` links to, and those that the same export has mentioned before.
   */
  #typeLinks(label: string, types: readonly (ts.Node | undefined)[], owner: Reflection, text = ""): string {
    const own = [this.#outline.linkTo(owner), this.#outline.linkTo(owner.parent)];
    const links: string[] = [];
    const definitions: string[] = [];
    for (const node of referencedTypes(this.#model.checker, types)) {
      if (this.#mentioned.has(node)) continue;
      this.#mentioned.add(node);
      const name = code(ts.getNameOfDeclaration(node)!.getText());
      const target = this.#outline.linkToNode(node);
      const definition = target === undefined ? shortDefinition(node) : undefined;
      if (definition !== undefined) definitions.push(`${name} is ${code(definition)}.`);
      if (target === undefined || own.includes(target) || text.includes(`(${target})`)) continue;
      links.push(`[${name}](${target})`);
    }
    return [...(links.length === 0 ? [] : [`${label} ${links.join(", ")}.`]), ...definitions].join(" ");
  }

  #summary(reflection: DeclarationReflection): string {
    const text = this.#text((reflection.comment ?? callComment(reflection.type))?.summary);
    if (text === "") this.#reportUndocumented(reflection);
    return text;
  }

  #tags(comment: Comment | undefined): string[] {
    for (const { tag } of comment?.blockTags ?? []) {
      if (!Object.hasOwn(TAG_LABELS, tag)) this.#problems.add(`the API pages cannot show the tag ${tag}`);
    }
    return Object.entries(TAG_LABELS).flatMap(([name, label]) =>
      (comment?.getTags(name as CommentTag["tag"]) ?? []).flatMap(({ name: title, content }) => {
        const text = this.#text(content);
        return title === undefined ? label + (name === "@throws" ? this.#withErrorLinks(text) : text) : [title, text];
      }),
    );
  }

  /** Formats the names of error classes that are not code or links yet. */
  #withErrorLinks(text: string): string {
    return text.replace(/`[^`]*`|\b[A-Z]\w*Error\b|^Error\b/g, (match) =>
      match.startsWith("`") ? match : this.#link(match, this.#outline.find(match)),
    );
  }

  #text(parts: readonly CommentDisplayPart[] = []): string {
    const render = (part: CommentDisplayPart): string => {
      if (part.kind === "relative-link") {
        const path = part.target === undefined ? undefined : this.#model.project.files.resolvePath(part.target);
        if (path === undefined) return part.text;
        return pathFromPage(path) + (part.targetAnchor === undefined ? "" : `#${part.targetAnchor}`);
      }
      if (part.kind !== "inline-tag") return part.text;
      const { target, text } = part;
      let link = typeof target === "string" ? target : undefined;
      if (target instanceof Reflection) link = this.#outline.linkTo(target);
      if (target instanceof ReflectionSymbolId) {
        link = this.#outline.linkToOtherPage(target.packageName, target.qualifiedName.split(".")[0]);
      }
      link ??= this.#outline.linkTo(this.#outline.find(text));
      if (link === undefined) this.#problems.add(`{@link ${text}} refers to nothing that is exported`);
      const label = /[\s`]/.test(text) ? text : code(text);
      return link === undefined ? label : `[${label}](${link})`;
    };
    return parts.map(render).join("").trim();
  }

  #link(name: string, target: Reflection | undefined): string {
    const link = this.#outline.linkTo(target);
    return link === undefined ? code(name) : `[${code(name)}](${link})`;
  }

  #reportUndocumented(reflection: Reflection): void {
    const file = this.#model.nodes.get(reflection)?.getSourceFile().fileName ?? this.#package.directory;
    this.#problems.add(`${headingOf(reflection)} in ${relative(this.#package.directory, file)} has no description`);
  }
}

/** TypeDoc moves the comment of a declaration with a function type to the signature of that type. */
function callComment(type: SomeType | undefined): Comment | undefined {
  return type?.type === "reflection" ? type.declaration.signatures?.[0]?.comment : undefined;
}

/** Returns the name of a member as code has it, with a question mark if the member is optional. */
function nameWithMark({ name, flags }: Reflection): string {
  return (/^[\w$]+$|^\[/.test(name) ? name : `"${name}"`) + (flags.isOptional ? "?" : "");
}

function pathFromPage(path: string): string {
  return relative(PAGES_DIRECTORY, path).replaceAll("\\", "/");
}
