/**
 * Compares what generated ids refer to. Their values differ between runs, so two rows could swap their foreign keys
 * without changing their texts. An id that occurs in two fields links their items, and each such pair of items must
 * also be linked without faults.
 */
import { withoutKeys } from "./generated-keys.ts";
import { textOf } from "./item-text.ts";
import type { Snapshot } from "./items.ts";
import type { Field, Link, Model, Relaxation } from "./rule.ts";
import { matchTemplate } from "./sequences.ts";
import { NULL, plainOf, STRUCTURES, UUID } from "./values.ts";

/** For each id, the texts of the items that have it. */
type Ids = Map<string, Set<string>>;

const NO_ROW = "no row";

/** Returns the model with the links of the runs without faults. A link on which they disagree is unexplained. */
export function withLinks(model: Model, snapshots: readonly Snapshot[], shifted: Snapshot | undefined): Model {
  const fields = [...snapshots[0]!.collections].flatMap(([title, { items, key, serials }]) => {
    const rule = model.get(title);
    if (!rule) return [];
    const paths = new Set(items.flatMap((item) => [...withoutKeys(item, rule.keyedObjects ?? []).fields.keys()]));
    return [...paths].flatMap((path) => {
      const field = { title, path };
      if (rule.unexplained?.includes(path) || idsOf(snapshots[0]!, field, model).size === 0) return [];
      return {
        field,
        runs: snapshots.map((snapshot) => idsOf(snapshot, field, model)),
        inShifted: shifted ? idsOf(shifted, field, model) : (new Map() as Ids),
        isKey: path === key,
        isSerial: serials.includes(path),
        followsSequence: typeof rule.relaxed.get(path) === "object",
      };
    });
  });
  const result = new Map(model);
  for (const source of fields) {
    for (const target of fields) {
      if (source === target || (source.isKey && !target.isKey)) continue;
      // All sequences count from 1, so only the run in which each has advanced by another amount tells them apart.
      if ((source.followsSequence || target.followsSequence) && !resolves(source.inShifted, target.inShifted)) continue;
      const [first, ...others] = source.runs.map((ids, run) => pairsOf(ids, target.runs[run]!, false));
      if (first!.size === 0) continue;
      const rule = result.get(source.field.title)!;
      if (others.every((pairs) => pairs.symmetricDifference(first!).size === 0)) {
        const link = { source: source.field, target: target.field, isRequired: target.isKey && target.isSerial };
        result.set(source.field.title, { ...rule, links: [...(rule.links ?? []), link] });
      } else if (source.runs.every((ids, run) => resolves(ids, target.runs[run]!))) {
        const unexplained = [...new Set([...(rule.unexplained ?? []), source.field.path])];
        result.set(source.field.title, { ...rule, unexplained });
      }
    }
  }
  return result;
}

/** Describes the first pair of items that a run links, and that the reference does not. */
export function wrongLinkOf(link: Link, reference: Snapshot, snapshot: Snapshot, model: Model): string | undefined {
  const { source, target, isRequired } = link;
  const [expected, actual] = [reference, snapshot].map((run) =>
    pairsOf(idsOf(run, source, model), idsOf(run, target, model), isRequired),
  );
  const [pair] = actual!.difference(expected!);
  const nameOf = ({ title, path }: Field) => `${snapshot.collections.get(title)?.name ?? title}.${path}`;
  return pair && `${nameOf(source)} does not match ${nameOf(target)} as it does without faults:\n${pair}`;
}

function resolves(source: Ids, target: Ids): boolean {
  return source.size > 0 && [...source.keys()].every((id) => target.get(id)?.size === 1);
}

/** Omits an id that several different targets share, such as that of a process or a batch, which faults may change. */
function pairsOf(source: Ids, target: Ids, isRequired: boolean): Set<string> {
  const pairs = new Set<string>();
  for (const [id, texts] of source) {
    const [other, second] = target.get(id) ?? (isRequired ? [NO_ROW] : []);
    if (other === undefined || second !== undefined) continue;
    for (const text of texts) pairs.add(`  ${text}\n  refers to ${other}`);
  }
  return pairs;
}

function idsOf({ collections }: Snapshot, { title, path }: Field, model: Model): Ids {
  const rule = model.get(title)!;
  const ids: Ids = new Map();
  for (const item of collections.get(title)?.items ?? []) {
    const { fields, origins } = withoutKeys(item, rule.keyedObjects ?? []);
    for (const [at, value] of fields.get(path)?.entries() ?? []) {
      const origin = origins.get(path)![at]!;
      for (const id of generatedIdsOf(value, origin.unmasked, rule.relaxed.get(path))) {
        ids.getOrInsertComputed(id, () => new Set()).add(textOf(item, rule, origin));
      }
    }
  }
  return ids;
}

function generatedIdsOf(value: string, unmasked: string, mode: Relaxation | undefined): string[] {
  if (value === NULL || STRUCTURES.includes(value) || mode === "ignored") return [];
  if (typeof mode === "string") return [plainOf(unmasked).toLowerCase()];
  const uuids = (unmasked.match(UUID) ?? []).filter((uuid) => !value.includes(uuid)).map((uuid) => uuid.toLowerCase());
  const number = mode && matchTemplate(value, mode)?.number;
  return number === undefined ? uuids : [...uuids, number];
}
