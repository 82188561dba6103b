/** Writes an Avro schema in different ways. Most keep its meaning, and a few change only its annotations. */
import type { SeededRandom } from "../../../../../packages/testkit/src/seeded-random.ts";

type Members = Record<string, unknown>;

export function respell(random: SeededRandom, schema: unknown): string {
  const [shuffles, wraps, annotates] = [40, 25, 20].map((chance) => random.percent(chance));
  const object = (members: Members): Members => {
    const entries = Object.entries(members);
    if (annotates && random.percent(20)) {
      entries.push(
        random.pick<[string, unknown]>([
          ["doc", ""],
          ["doc", "text"],
          ["aliases", ["b", "a"]],
          ["aliases", ["a", "b"]],
          ["avro.java.string", "String"],
        ]),
      );
    }
    return Object.fromEntries(shuffles ? random.shuffled(entries) : entries);
  };
  const type = (json: unknown): unknown => {
    if (typeof json === "string") return wraps && random.percent(50) ? { type: json } : json;
    if (Array.isArray(json)) return json.map(type);
    const members = { ...(json as Members) };
    for (const key of ["items", "values"]) if (key in members) members[key] = type(members[key]);
    const fields = members.fields as Members[] | undefined;
    return object({ ...members, fields: fields?.map((field) => object({ ...field, type: type(field.type) })) });
  };
  let text = JSON.stringify(type(schema), null, random.pick([0, 0, 2]));
  if (random.percent(15)) text = text.replace(/("default": ?2)\b/g, "$1.0");
  return random.percent(5) ? `/* generated */ ${text}\n` : text;
}
