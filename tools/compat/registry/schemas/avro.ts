/** Generates families of Avro schemas: histories of a random schema, unusual schemas, and what serializers send. */
import { SeededRandom } from "../../../../packages/testkit/src/seeded-random.ts";
import { PairGenerator } from "../../avro/pairs.ts";
import { SERIALIZED } from "./avro/serialized.ts";
import { respell } from "./avro/spellings.ts";
import { unusualSchemas } from "./avro/unusual.ts";
import type { Family, Member, Random } from "./family.ts";

export { listedDifferences } from "./avro/differences.ts";

export function generateFamily(next: Random): Family {
  const random = new SeededRandom(Math.floor(next() * 2 ** 31));
  if (random.percent(65)) return historyFamily(random);
  const texts = random.percent(20) ? random.pick(SERIALIZED) : unusualSchemas(random);
  return { schemaType: "AVRO", dependencies: [], schemas: texts.map((schema) => ({ schema, references: [] })) };
}

function historyFamily(random: SeededRandom): Family {
  const { parts, versions } = new PairGenerator(random).history(random.between(2, 4));
  const dependencies = parts.map((part, index) => ({ ...part, references: [...parts.keys()].slice(0, index) }));
  // The last part references all others.
  const references = (): number[] => (random.percent(50) ? random.shuffled([...parts.keys()]) : [parts.length - 1]);
  const schemas = versions.flatMap(({ whole, withoutParts }) =>
    Array.from({ length: random.between(1, 3) }, (): Member => {
      if (parts.length === 0 || random.percent(40)) return { schema: respell(random, whole), references: [] };
      return { schema: respell(random, random.percent(90) ? withoutParts : whole), references: references() };
    }),
  );
  return { schemaType: "AVRO", dependencies, schemas };
}
