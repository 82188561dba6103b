/**
 * Merges the restored copies of a queue's deleted topics into those that a client has re-created. It only adds to
 * these, so producers and workers can keep running. If it is interrupted, it can be repeated.
 *
 * Replacing the re-created topics would delete acknowledged jobs before they are safe elsewhere, and would race with
 * the clients that create them again. If a job's id was added or canceled after the deletion, that later call decides.
 * In doubt, the job is restored.
 */
import { type Cluster, outcomeTopicOf, removeTopics, scheduleTopicOf } from "@chronik/client";
import { type Copy, idPrefixOf, type Merge } from "./copies.ts";
import { mergeDeadLetters } from "./dead-letters.ts";
import { mergeOutcomes } from "./outcomes.ts";
import { mergeScheduledJobs, readUsedKeys } from "./scheduled-jobs.ts";
import { forgetCopy, linkScheduleTopic, mergeGroups, mergeTopicSettings } from "./settings.ts";
import { mergeWaitingJobs } from "./waiting-jobs.ts";

export interface MergeResult {
  readonly waitingJobs: number;
  /** Delayed jobs, retries and schedules. */
  readonly scheduledJobs: number;
  readonly deadLetters: number;
  readonly outcomes: number;
  /** What the ids that were positions now start with. Null if they are unchanged. */
  readonly idPrefix: string | null;
  /** The jobs and schedules that were added again or canceled after the deletion, as `job:<id>` or `schedule:<id>`. */
  readonly superseded: readonly string[];
  readonly warnings: readonly string[];
}

export async function mergeQueue(cluster: Cluster, queue: string, copies: readonly Copy[]): Promise<MergeResult> {
  const jobs = copies.find(({ topic }) => topic === queue);
  const schedule = copies.find(({ name }) => name.endsWith(scheduleTopicOf("")));
  const ofOutcomes = copies.find(({ topic }) => topic === outcomeTopicOf(queue));
  const warnings: string[] = [];
  for (const copy of copies) warnings.push(...(await mergeTopicSettings(cluster, copy)));
  const hasScheduleTopic = await linkScheduleTopic(cluster, queue);
  const groups = jobs ? await mergeGroups(cluster, jobs) : [];

  const usedKeys = schedule ? await readUsedKeys(cluster, schedule.topic) : new Set<string>();
  const merge: Merge = { cluster, queue, jobs, schedule, usedKeys, superseded: new Set() };
  // First, because a restored job writes a newer outcome as soon as it has run.
  const outcomes = await mergeOutcomes(merge, ofOutcomes);
  const waitingJobs = jobs ? await mergeWaitingJobs(merge, jobs, hasScheduleTopic) : 0;
  const scheduledJobs = schedule ? await mergeScheduledJobs(merge, schedule) : 0;
  let deadLetters = 0;
  for (const copy of copies) {
    if (![jobs, schedule, ofOutcomes].includes(copy)) deadLetters += await mergeDeadLetters(merge, copy);
  }

  const names = copies.map(({ name }) => name);
  for (const { error } of await removeTopics(cluster, names)) if (error !== null) throw error;
  for (const group of groups) await forgetCopy(cluster, group, jobs!);
  const idPrefix = jobs ? idPrefixOf(jobs) : null;
  return { waitingJobs, scheduledJobs, deadLetters, outcomes, idPrefix, superseded: [...merge.superseded], warnings };
}
