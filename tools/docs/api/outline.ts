/** Decides what a page shows, in which order, and under which headings and anchors. */
import { type DeclarationReflection, ReferenceReflection, type Reflection, ReflectionKind } from "typedoc";
import ts from "typescript";
import { slug } from "./markdown.ts";
import type { Model } from "./model.ts";
import { PACKAGES, type Package } from "./packages.ts";
import { baseOf, heritageOf } from "./source-text.ts";
import { SUMMARY_LISTS, type SummaryList, summaryListOf } from "./summary-lists.ts";

export const GROUPS = ["Functions", "Classes", "Errors", "Constants", "Interfaces", "Types"] as const;

/** Exports that all follow one pattern. A page has one list item for each constant, and omits their types. */
export interface CompactList {
  readonly files: RegExp;
  readonly title: string;
  readonly introduction: string;
}

const COMPACT_LISTS: readonly CompactList[] = [
  {
    files: /\/kafka-protocol\/src\/messages\//,
    title: "Messages",
    introduction:
      "Each of these constants is an [`ApiDefinition`](#apidefinition), whose fields have the names of the [Kafka " +
      "protocol guide](https://kafka.apache.org/protocol) in camel case. Each has four exported types. For `produce`, " +
      "the decoders return `ProduceRequest` and `ProduceResponse`, and the encoders accept `ProduceRequestInput` and " +
      "`ProduceResponseInput`, in which fields with defaults are optional.",
  },
  {
    files: /\/kafka-protocol\/src\/storage\/(?!producer-snapshot)/,
    title: "Records of internal topics",
    introduction:
      "These constants encode and decode the records of Kafka's internal topics. Each key is a " +
      "[`KeyCodec`](#keycodec), and each value is a [`VersionedCodec`](#versionedcodec).",
  },
];

/** The exports of one entry point. */
export interface Section {
  readonly module: DeclarationReflection;
  /** In the order of the page. */
  readonly exports: readonly DeclarationReflection[];
  /** Exports that an earlier entry point has too. */
  readonly repeated: readonly ReferenceReflection[];
  readonly lists: ReadonlyMap<CompactList, readonly DeclarationReflection[]>;
  readonly summaries: ReadonlyMap<SummaryList, readonly DeclarationReflection[]>;
}

export class Outline {
  readonly sections: readonly Section[];
  readonly #package: Package;
  readonly #model: Model;
  readonly #exportsByNode = new Map<ts.Node | undefined, Reflection>();
  readonly #anchors = new Map<Reflection, string>();

  constructor(package_: Package, model: Model) {
    this.#package = package_;
    this.#model = model;
    this.sections = model.project.getChildrenByKind(ReflectionKind.Module).map((module) => this.#sectionOf(module));
    const exports = this.sections.flatMap((section) => section.exports);
    for (const reflection of exports) this.#exportsByNode.set(model.nodes.get(reflection), reflection);

    for (const [list, items] of this.sections.flatMap((section) => [...section.summaries])) {
      for (const reflection of items) {
        this.#exportsByNode.set(model.nodes.get(reflection), reflection);
        this.#anchors.set(reflection, `#${slug(list.title)}`);
      }
    }

    // Names such as `errorInfo` and `ErrorInfo` have the same slug, and GitHub numbers the later ones.
    const counts = new Map<string, number>();
    for (const reflection of exports.flatMap((owner) => [owner, ...this.membersOf(owner).filter(isMethod)])) {
      const anchor = slug(headingOf(reflection));
      const count = counts.get(anchor) ?? 0;
      counts.set(anchor, count + 1);
      this.#anchors.set(reflection, count === 0 ? `#${anchor}` : `#${anchor}-${count}`);
    }
  }

  /**
   * Returns the members to show. An inherited member, or a method that only inherits its doc comment, is shown only if
   * its base type has no section to link to.
   */
  membersOf(owner: DeclarationReflection): DeclarationReflection[] {
    const { checker, nodes } = this.#model;
    const linkedBases = heritageOf(nodes.get(owner))
      .flatMap(({ types }) => types.filter((type) => this.linkToNode(baseOf(checker, type)) !== undefined))
      .map((type) => checker.getTypeAtLocation(type));
    return (owner.children ?? []).filter((member) => {
      if (member.flags.isProtected) return false;
      if (member.name === "name" && this.groupOf(owner) === "Errors") return false;
      const node = nodes.get(member);
      const inheritsComment =
        node !== undefined && ts.isMethodDeclaration(node) && ts.getJSDocCommentsAndTags(node).length === 0;
      if (!member.flags.isInherited && !inheritsComment) return true;
      return !linkedBases.some((base) => base.getProperty(member.name) !== undefined);
    });
  }

  groupOf(reflection: DeclarationReflection): (typeof GROUPS)[number] {
    const node = this.#model.nodes.get(reflection);
    if (reflection.kindOf(ReflectionKind.Function)) return "Functions";
    if (reflection.kindOf(ReflectionKind.Variable)) return "Constants";
    if (node !== undefined && ts.isClassDeclaration(node)) {
      return reflection.extendedTypes?.some((type) => String(type).endsWith("Error")) ? "Errors" : "Classes";
    }
    return reflection.children?.some(isMethod) ? "Interfaces" : "Types";
  }

  /** Finds an export or a member, such as `Queue.add`, in any entry point. */
  find(name: string): Reflection | undefined {
    return this.sections.map(({ module }) => module.getChildByName(name)).find((found) => found !== undefined);
  }

  /** Returns the link to the heading of a reflection, or to the heading that it is listed under. */
  linkTo(reflection: Reflection | undefined): string | undefined {
    if (reflection instanceof ReferenceReflection) return this.linkTo(reflection.getTargetReflectionDeep());
    return reflection === undefined ? undefined : (this.#anchors.get(reflection) ?? this.linkTo(reflection.parent));
  }

  /** Returns the link to a declaration of this package or of another published one. */
  linkToNode(node: ts.Declaration): string | undefined {
    const local = this.#exportsByNode.get(node);
    if (local !== undefined) return this.linkTo(local);
    const path = node.getSourceFile().fileName;
    const owner = PACKAGES.find(({ directory }) => path.startsWith(`${directory.replaceAll("\\", "/")}/src/`));
    return this.linkToOtherPage(owner?.name, ts.getNameOfDeclaration(node)?.getText());
  }

  linkToOtherPage(packageName: string | undefined, exportName: string | undefined): string | undefined {
    const other = PACKAGES.find(({ name }) => name === packageName && name !== this.#package.name);
    const isExported = other?.entryPoints.some(({ exports }) => exports.some(({ name }) => name === exportName));
    if (!isExported) return undefined;
    const heading = summaryListOf(packageName!, exportName!)?.title ?? exportName!;
    return `${packageName!.split("/")[1]}.md#${slug(heading)}`;
  }

  #sectionOf(module: DeclarationReflection): Section {
    const children = (module.children ?? []).toSorted((a, b) => a.name.localeCompare(b.name, "en"));
    const declared = children.filter((child) => !(child instanceof ReferenceReflection));
    const listOf = (child: Reflection): CompactList | undefined => {
      const node = this.#model.nodes.get(child)!;
      // A table of constants, such as `acknowledgeTypes`, does not follow the pattern of its file.
      if (/ as const$/.test(node.getText())) return undefined;
      return COMPACT_LISTS.find(({ files }) => files.test(node.getSourceFile().fileName));
    };
    const listed = declared.filter((child) => listOf(child) !== undefined && child.kindOf(ReflectionKind.Variable));
    const summaries = new Map(
      SUMMARY_LISTS.filter(({ specifier }) => specifier === module.name).map((list) => [
        list,
        declared.filter(({ name }) => list.names.includes(name)),
      ]),
    );
    const summarized = [...summaries.values()].flat();
    const others = declared.filter((child) => listOf(child) === undefined && !summarized.includes(child));
    return {
      module,
      exports: GROUPS.flatMap((group) => others.filter((child) => this.groupOf(child) === group)),
      repeated: children.filter((child) => child instanceof ReferenceReflection),
      lists: new Map(
        COMPACT_LISTS.map((list) => [list, listed.filter((child) => listOf(child) === list)] as const).filter(
          ([, items]) => items.length > 0,
        ),
      ),
      summaries,
    };
  }
}

export function isMethod(reflection: Reflection): boolean {
  return reflection.kindOf(ReflectionKind.Method);
}

/** Returns `Queue` for an export, and `Queue.add` for a member. */
export function headingOf(reflection: Reflection): string {
  if (reflection.parent!.kindOf(ReflectionKind.Module)) return reflection.name;
  return `${reflection.parent!.name}${reflection.name.startsWith("[") ? "" : "."}${reflection.name}`;
}
