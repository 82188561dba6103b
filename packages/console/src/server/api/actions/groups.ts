import {
  type Cluster,
  checkOffsets,
  EARLIEST,
  findDeniedTopic,
  findInactiveGroup,
  findOffsets,
  jobLossOfReset,
  keyOf,
  LATEST,
  offsetSpecProblem,
  parseOffsetSpec,
  planOffsetReset,
  readOffsetGaps,
  removeGroup,
  resetOffsets,
  unknownGroup,
} from "@chronik/client";
import { uuidToBase64 } from "@chronik/kafka-protocol";
import { countOffsets } from "@chronik/kafka-protocol/internal";
import * as z from "zod/mini";
import type { NewOffsets, ResetPreview } from "../../../api.ts";
import { type ApiRequest, RequestError } from "../api-request.ts";
import { LONG_LIST, parseBody, rejectBody } from "../request-body.ts";
import { exclusively } from "./exclusively.ts";
import { PARTITION } from "./fields.ts";
import { requireTopicIds } from "./topic-identity.ts";

/** Fifteen digits are always a safe integer. */
const OFFSET = z.string().check(z.regex(/^\d{1,15}$/));
const OFFSETS = z.strictObject({
  offsets: z
    .array(
      z.strictObject({
        ...PARTITION,
        offset: OFFSET,
        topicId: z.optional(z.string()),
        committed: z.optional(z.nullable(z.string())),
      }),
    )
    .check(z.minLength(1)),
});

/** `GET groups/<id>/reset-preview` */
export async function previewReset({ cluster, query }: ApiRequest, [group]: readonly string[]): Promise<ResetPreview> {
  const [text = "", ...others] = new Set(query.getAll("to"));
  if (others.length > 0) throw new RequestError(400, "to is given more than once, with different values");
  const to = parseOffsetSpec(text);
  if (to === null) throw new RequestError(400, `the new position is invalid: ${offsetSpecProblem(text)}`);
  const { exists, offsets, notes } = await planOffsetReset(cluster, group!, { to, topics: query.getAll("topic") });
  if (!exists) throw unknownGroup(group!);
  const names = [...new Set(offsets.map(({ topic }) => topic))];
  const denied = await findDeniedTopic(cluster, names, "READ");
  if (denied !== null) throw new RequestError(403, `resetting the offsets of topic ${denied} requires Read on it`);
  const { topics } = await cluster.describe(names);
  const topicIds = new Map(topics.map(({ name, topicId }) => [name, uuidToBase64(topicId)]));
  return {
    notes: [...notes, ...(await jobLossOfReset(cluster, group!, offsets))],
    effect: await effectOf(cluster, offsets),
    offsets: offsets.map(({ topic, partition, from, offset }) => {
      const committed = from === null ? null : String(from);
      return { topic, topicId: topicIds.get(topic)!, partition, committed, offset: String(offset) };
    }),
  };
}

async function effectOf(
  cluster: Cluster,
  offsets: Awaited<ReturnType<typeof planOffsetReset>>["offsets"],
): Promise<ResetPreview["effect"]> {
  const [starts, ends] = await Promise.all([EARLIEST, LATEST].map((time) => findOffsets(cluster, offsets, time)));
  const gaps = await readOffsetGaps(cluster, offsets);
  let repeated = 0;
  let skipped = 0;
  for (const each of offsets) {
    const start = starts!.get(keyOf(each))!;
    const end = ends!.get(keyOf(each))!;
    const { from, offset, lag } = each;
    const count = (first: number, last: number) => countOffsets(gaps.get(keyOf(each)), first, last);
    const isInLog = from !== null && from >= start && from <= end;
    if (from !== null) repeated += count(offset, Math.min(from, end));
    // A share group may also have completed records after its start offset, and a reset forgets that.
    if (from !== null && lag !== undefined)
      repeated += Math.max(0, Math.min(count(from, end) - lag, count(offset, end)));
    skipped += count(isInLog ? from : start, offset);
  }
  return { repeated, skipped };
}

/** `PATCH groups/<id>/offsets` */
export async function applyReset({ cluster, body }: ApiRequest, [group]: readonly string[]): Promise<void> {
  const form = '{"offsets": [{"topic": "…", "partition": 0, "offset": "0"}]}';
  const given = parseBody<NewOffsets>(body, OFFSETS, form, LONG_LIST);
  const offsets = given.offsets.map(({ topic, partition, offset }) => ({ topic, partition, offset: Number(offset) }));
  const topicIds = given.offsets.flatMap(({ topic, topicId }) =>
    topicId === undefined ? [] : [[topic, topicId] as const],
  );
  await requireTopicIds(cluster, topicIds);
  await checkOffsets(cluster, offsets);
  await exclusively(`group ${group}`, async () => {
    await checkCommitted(cluster, group!, given);
    await resetOffsets(cluster, group!, offsets);
  });
}

/** @throws RequestError if the group has committed since the preview, whose counts of records are then wrong. */
async function checkCommitted(cluster: Cluster, group: string, { offsets }: NewOffsets): Promise<void> {
  const expected = offsets.filter(({ committed }) => committed !== undefined);
  if (expected.length === 0) return;
  const { committed } = await findInactiveGroup(cluster, group);
  const current = new Map(committed.map((each) => [keyOf(each), each.offset?.toString()]));
  const changed = expected.find((each) => each.committed !== (current.get(keyOf(each)) ?? null));
  if (changed) throw new RequestError(409, `the offset of ${keyOf(changed)} has changed; preview the reset again`);
}

/** `DELETE groups/<id>` */
export async function deleteGroup({ cluster, body }: ApiRequest, [group]: readonly string[]): Promise<void> {
  rejectBody(body);
  const error = await removeGroup(cluster, group!);
  if (error !== null) throw error;
}
