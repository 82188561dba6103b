/**
 * Finds the fields of records whose UUIDs are primary keys only because a consumer copies them into its rows.
 *
 * A producer that repeats an event may give it a new id, which a consumer that deduplicates never stores. That is
 * correct. The final result looks the same as that of a bug, in which a producer announces a row that it has not
 * inserted. The two differ in their order: a consumer fetches the id before any statement mentions it.
 */
import { contentOf } from "../service/journal.ts";
import { activitiesOf } from "../service/report/activity.ts";
import type { Run } from "../service/run.ts";
import type { TopicRecord } from "../service/types.ts";
import type { Collection, Item, Snapshot } from "./items.ts";
import type { Model, Rule } from "./rule.ts";
import { NULL, plainOf, UUID, unmaskedOf } from "./values.ts";

/** Returns the model with the event ids that a run without faults shows. */
export function withEventIds(model: Model, { journal }: Run, { collections }: Snapshot): Model {
  const activities = activitiesOf(journal);
  const isCopied = ({ topic, partition, offset }: TopicRecord, uuid: string) => {
    const readers = new Set<string>();
    for (const each of activities) {
      if (each.kind === "fetch" && each.partition === `${topic}-${partition}`) {
        if (each.first <= offset && offset <= each.last) readers.add(each.process);
      } else if (each.kind === "query" && [contentOf(each), ...each.returned].some((text) => text.includes(uuid))) {
        return readers.has(each.process);
      }
    }
    return false;
  };
  const eventIdsOf = ({ items }: Collection) => {
    const samples = new Map<string, Item>();
    for (const item of items) {
      for (const [path, values] of item.fields) {
        if (values.some((value) => value.includes("<row-uuid>"))) samples.set(path, item);
      }
    }
    return [...samples].flatMap(([path, item]) => {
      const uuids = unmaskedOf(item, path).join().match(UUID);
      return uuids?.every((uuid) => isCopied(item.source as TopicRecord, uuid)) ? [path] : [];
    });
  };
  // A copied id of another format is not required to name a row.
  const relaxedOf = ({ items }: Collection, rule: Rule) => {
    const relaxed = new Map(rule.relaxed);
    for (const [path, mode] of relaxed) {
      if (mode !== "reference") continue;
      const idsOf = ({ fields }: Item) =>
        fields
          .get(path)
          ?.filter((value) => value !== NULL)
          .map(plainOf) ?? [];
      const sample = items.findLast((item) => idsOf(item).length > 0);
      if (!sample || idsOf(sample).some((id) => isCopied(sample.source as TopicRecord, id)))
        relaxed.set(path, "nullness");
    }
    return relaxed;
  };
  return new Map(
    [...model].map(([title, rule]) => {
      const collection = collections.get(title);
      if (rule === null || collection?.kind !== "topic") return [title, rule];
      return [title, { ...rule, relaxed: relaxedOf(collection, rule), eventIds: eventIdsOf(collection) }];
    }),
  );
}
