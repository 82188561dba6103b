/**
 * Detects template placeholders that were never replaced. As a secret, such a text is known to every reader of the
 * template.
 *
 * Generated passwords contain `$`, braces and other punctuation, so a delimiter alone proves nothing. A secret is
 * rejected if all of it is one placeholder, or if it contains one whose name is unlikely to occur by chance.
 */
import { visible } from "@chronik/common";
import { parseJaas } from "./jaas.ts";

/** Follows the name of the secret in an error message. It does not quote the value, which may be a real secret. */
export const UNRESOLVED_PLACEHOLDER: string =
  "has an unresolved placeholder, which Chronik does not expand; substitute the secret before Chronik reads it, or " +
  "choose a secret that does not look like a template variable";

const UPPERCASE_NAME = "(?:[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+|PASSWORD|SECRET|TOKEN)";

const WHOLE_SECRET: readonly RegExp[] = [
  // Shells, Kafka's config providers, Compose, Spring and Terraform; Ruby, Octopus and Puppet; Kubernetes and Make.
  /^[$#%]\{[A-Za-z_][\w.]*(?:[:?=[ -].*)?\}#?$/s,
  /^\$\([A-Za-z_][\w.-]*(?: .*)?\)$/s,
  // Helm, Jinja, Mustache and GitHub Actions; ERB and EJS; Concourse; Python.
  /^\$?\{\{.+\}\}$/s,
  /^<%.+%>$/s,
  /^\(\([\w./:-]+\)\)$/,
  /^%\(\w+\)s$/,
  // envsubst and PowerShell; cmd.exe, Autoconf and sed.
  new RegExp(String.raw`^\$(?:${UPPERCASE_NAME}|env:\w+)$`),
  new RegExp(`^(%%?|@@?|__)${UPPERCASE_NAME}\\1$`),
  // Examples in documentation, and the Argo CD Vault plugin.
  new RegExp(`^<(?:${UPPERCASE_NAME}|[a-z]+(?:[ ._-][a-z]+)*|path:[^#]+#.+)>$`),
];

const PART_OF_SECRET: readonly RegExp[] = [
  new RegExp(String.raw`\$[{(](?:${UPPERCASE_NAME}|[a-z]{2,}(?:[._-][a-z]{2,})+|password|secret|token)(?:[})]|:-)`),
  /\$\{(?:env|file|dir|directory|vault|secrets?):[^{}]+\}/,
  new RegExp(String.raw`\{\{(?:-? [^{}]+ -?|\.Values\.[^{}]+|${UPPERCASE_NAME})\}\}`),
];

/** The options of a login module that hold secrets. */
const SECRET_OPTION = /^user_|password|passphrase|secret|token$|\.key$/i;

export function hasPlaceholder(secret: string): boolean {
  const text = secret.trim().replace(/^(["'])(.*)\1$/s, "$2");
  return [...WHOLE_SECRET, ...PART_OF_SECRET].some((pattern) => pattern.test(text));
}

/**
 * Returns the problem if the value of a secret setting has a placeholder, or else undefined.
 *
 * @param name With or without a listener prefix.
 */
export function placeholderProblem(name: string, value: string): string | undefined {
  const module = name.endsWith("sasl.jaas.config") ? parseJaas(value) : undefined;
  if (module?.ok) {
    const found = [...module.value.options].find(
      ([option, text]) => SECRET_OPTION.test(option) && hasPlaceholder(text),
    );
    return found && `the option ${visible(found[0])} ${UNRESOLVED_PLACEHOLDER}`;
  }
  // `chronik.cluster.secret` can list several secrets.
  return [value, ...value.split(/\s+/)].some(hasPlaceholder) ? UNRESOLVED_PLACEHOLDER : undefined;
}
