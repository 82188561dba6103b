/** Prints declarations from their source, which keeps the names of aliases and the formatter's line breaks. */
import type { SignatureReflection } from "typedoc";
import ts from "typescript";

/** The width that a code block of the site shows without wrapping, approximately. */
const CODE_COLUMNS = 88;

/** Returns the source of a node as if it started in the first column. */
export function blockText(node: ts.Node): string {
  const file = node.getSourceFile();
  const start = node.getStart();
  const line = file.text.slice(start - file.getLineAndCharacterOfPosition(start).character, start);
  return node
    .getText()
    .replaceAll(`\n${/^ */.exec(line)![0]}`, "\n")
    .replace(/^export /, "")
    .replace(/\{@link (\S+?)\}/g, "`$1`");
}

/** Returns the source of a node on one line, without comments. */
export function inlineText(node: ts.Node): string {
  return node
    .getText()
    .replace(/\/\*.*?\*\/|(?<=\s)\/\/[^\n]*/gs, "")
    .replace(/([(<[])\n\s*(?:\| )?/g, "$1")
    .replace(/,?\n\s*([)>\]])/g, "$1")
    .replace(/[;,]\s+\}/g, " }")
    .replace(/\s+/g, " ")
    .replace(/readonly (?=\w+\??:)/g, "")
    .replace(/^\| /, "");
}

export function typeParametersText(node: ts.Declaration): string {
  const parameters = ts.getEffectiveTypeParameterDeclarations(node as ts.DeclarationWithTypeParameters);
  return parameters.length === 0 ? "" : `<${parameters.map(inlineText).join(", ")}>`;
}

/**
 * Returns the signature of a function, method or constructor.
 * @param name The text before the parameters, such as `new Queue`.
 */
export function signatureText(name: string, signature: SignatureReflection, node: ts.SignatureDeclaration): string {
  const isConstructor = ts.isConstructorDeclaration(node);
  const head = name + typeParametersText(isConstructor ? node.parent : node);
  const tail = isConstructor ? "" : `: ${node.type === undefined ? signature.type : inlineText(node.type)}`;
  // `...extra: never[]` only rejects further arguments.
  const shown = node.parameters.filter(({ type }) => type?.getText() !== "never[]");
  const parameters = shown.map((parameter, index) => {
    const reflection = signature.parameters?.[index];
    const label = ts.isIdentifier(parameter.name) ? parameter.name.text : destructuredName(parameter, reflection?.name);
    // Other default values name variables that the reader cannot see.
    const value =
      parameter.initializer !== undefined && isLiteral(parameter.initializer) ? parameter.initializer : null;
    const isOptional = value === null && (parameter.questionToken ?? parameter.initializer) !== undefined;
    const type = parameter.type === undefined ? reflection?.type : parameterType(parameter.type);
    const rest = parameter.dotDotDotToken === undefined ? "" : "...";
    return `${rest}${label}${isOptional ? "?" : ""}: ${type}${value === null ? "" : ` = ${value.getText()}`}`;
  });
  const line = `${head}(${parameters.join(", ")})${tail}`;
  if (line.length <= CODE_COLUMNS || parameters.length === 0) return line;
  return `${head}(\n${parameters.join(",\n").replace(/^/gm, "  ")}\n)${tail}`;
}

/** Keeps the lines of a long type, without the doc comments, which the list of parameters shows. */
function parameterType(node: ts.TypeNode): string {
  const line = inlineText(node);
  return line.length <= CODE_COLUMNS ? line : blockText(node).replace(/\n *\/\*.*?\*\/|readonly (?=\w+\??:)/gs, "");
}

/** TypeDoc takes the name of a destructured parameter from its `@param` tag, if it has one. */
function destructuredName({ type }: ts.ParameterDeclaration, name: string | undefined): string {
  if (name !== undefined && name !== "__namedParameters") return name;
  const typeName = type !== undefined && ts.isTypeReferenceNode(type) ? type.typeName.getText() : "Options";
  return /(Options|Init)$|^(Pick|Omit|Partial)$/.test(typeName)
    ? "options"
    : typeName[0]!.toLowerCase() + typeName.slice(1);
}

/** Returns the definition of an alias or interface, if it is short enough for a sentence. */
export function shortDefinition(node: ts.Declaration): string | undefined {
  if (node.getSourceFile().isDeclarationFile || typeParametersText(node) !== "") return undefined;
  let text: string | undefined;
  if (ts.isTypeAliasDeclaration(node)) text = inlineText(node.type);
  if (ts.isInterfaceDeclaration(node) && !node.heritageClauses) text = inlineText(node).replace(/^[^{]*/, "");
  text = text?.replace(/(\?: [^;{]*?) \| undefined/g, "$1");
  return text !== undefined && text !== "string" && text.length <= CODE_COLUMNS ? text : undefined;
}

/** Whether an expression has only numbers, strings and booleans, such as `64 * 1024`. */
export function isLiteral(node: ts.Expression): boolean {
  if (ts.isBinaryExpression(node)) return isLiteral(node.left) && isLiteral(node.right);
  if (ts.isPrefixUnaryExpression(node)) return isLiteral(node.operand);
  return ts.isLiteralExpression(node) || /^(true|false)$/.test(node.getText());
}

/** Returns the declarations of the types that the nodes name, in order of appearance. */
export function referencedTypes(checker: ts.TypeChecker, nodes: readonly (ts.Node | undefined)[]): ts.Declaration[] {
  const found = new Set<ts.Declaration>();
  const add = (name: ts.Node): void => {
    const symbol = checker.getSymbolAtLocation(name);
    const isImported = symbol !== undefined && (symbol.flags & ts.SymbolFlags.Alias) !== 0;
    const declaration = (isImported ? checker.getAliasedSymbol(symbol) : symbol)?.declarations?.[0];
    if (declaration !== undefined) found.add(declaration);
  };
  const visit = (node: ts.Node): void => {
    if (ts.isTypeReferenceNode(node)) add(node.typeName);
    else if (ts.isExpressionWithTypeArguments(node)) add(node.expression);
    ts.forEachChild(node, visit);
  };
  for (const node of nodes) if (node !== undefined) visit(node);
  return [...found];
}

/** Returns the `extends` and `implements` clauses of a class or interface. */
export function heritageOf(node: ts.Node | undefined): readonly ts.HeritageClause[] {
  const isObjectType = node !== undefined && (ts.isClassDeclaration(node) || ts.isInterfaceDeclaration(node));
  return (isObjectType ? node.heritageClauses : undefined) ?? [];
}

/** Returns the declaration of a base type, looking through a utility type such as `Omit`. */
export function baseOf(checker: ts.TypeChecker, type: ts.ExpressionWithTypeArguments): ts.Declaration {
  const [first, second] = referencedTypes(checker, [type]);
  return (/^(Omit|Pick|Partial|Required|Readonly)</.test(type.getText()) ? second : first) ?? first!;
}
