import {
  addedReplicas,
  ClientError,
  cancelReassignments,
  keyOf,
  listReassignments,
  MoveThrottle,
  readReplicaSizes,
} from "@chronik/client";
import * as z from "zod/mini";
import type { Cancellation, ReassignmentList } from "../../../api.ts";
import type { ApiRequest } from "../api-request.ts";
import { parseBody } from "../request-body.ts";
import { listTopicNames } from "../topics.ts";
import { PARTITION } from "./fields.ts";

const PARTITIONS = z.strictObject({ partitions: z.array(z.strictObject(PARTITION)).check(z.minLength(1)) });

/** `GET reassignments`, limited to the topics that the viewer may describe. Kafka's API lists those of all topics. */
export async function readMoves(request: ApiRequest): Promise<ReassignmentList> {
  const { cluster } = request;
  const all = await listReassignments(cluster);
  if (all.length === 0) return { reassignments: [] };
  const visible = new Set(await listTopicNames(request));
  const moves = all.filter(({ topic }) => visible.has(topic));
  const sizes = await readReplicaSizes(cluster);
  const reassignments = moves.map((move) => {
    const sizeOn = (nodeId: number) => sizes.get(keyOf(move))?.get(nodeId);
    const sources = move.from.map(sizeOn).filter((size) => size !== undefined);
    const sizeBytes = sources.length === 0 ? null : Math.max(...sources);
    const copies = addedReplicas(move).map((nodeId) => sizeOn(nodeId) ?? 0);
    return { ...move, sizeBytes, copiedBytes: sizeBytes === null ? null : Math.min(sizeBytes, ...copies) };
  });
  return { reassignments };
}

/** `DELETE reassignments` */
export async function cancelMoves({ cluster, body }: ApiRequest): Promise<Cancellation> {
  const { partitions } = parseBody(body, PARTITIONS, '{"partitions": [{"topic": "…", "partition": 0}]}');
  try {
    const outcomes = await cancelReassignments(cluster, partitions);
    for (const { error } of outcomes) if (error !== null) throw error;
    return { canceled: outcomes.length, throttleProblem: await new MoveThrottle(cluster).uncheckedReason(outcomes) };
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    // Removing the throttle comes last and needs AlterConfigs, so it can fail although the reassignments have ended.
    const moving = new Set((await listReassignments(cluster)).map(keyOf));
    if (partitions.some((each) => moving.has(keyOf(each)))) throw error;
    return { canceled: partitions.length, throttleProblem: error.message };
  }
}
