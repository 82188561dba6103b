import type { NameValue } from "../../api.ts";

export function textIn(form: FormData, name: string): string {
  return String(form.get(name) ?? "");
}

/** Returns undefined for an empty field. */
export function numberIn(form: FormData, name: string): number | undefined {
  return textIn(form, name) === "" ? undefined : Number(textIn(form, name));
}

/**
 * Parses a field with one `name=value` per line, keeping the order and repeated names.
 *
 * @param label The field's label, for the error message.
 * @throws Error if a line has another form.
 */
export function pairsIn(form: FormData, name: string, label: string): NameValue[] {
  const lines = textIn(form, name).split("\n");
  return lines
    .filter((line) => line.trim() !== "")
    .map((line) => {
      const at = line.indexOf("=");
      if (at <= 0) throw new Error(`${label} must have the form name=value: ${line}`);
      return { name: line.slice(0, at).trim(), value: line.slice(at + 1).trim() };
    });
}
