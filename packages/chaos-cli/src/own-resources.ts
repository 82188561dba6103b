import { createTopics, deleteGroups, deleteTopics, errorCodes } from "@chronik/kafka-protocol";
import type { Address } from "./address.ts";
import { type Brokers, checkResponse, type MetadataResponse } from "./brokers.ts";
import { waitFor } from "./wait-for.ts";

const REQUEST_MS_MAX = 30_000;
/** Outlasts the session of a KafkaJS consumer that could not leave its group. */
const WAIT_MS_MAX = 60_000;
const POLL_MS = 100;
/** The last version of DeleteTopics that takes a list of names. */
const DELETE_TOPICS_VERSION = 5;

export interface NewTopic {
  readonly name: string;
  readonly numPartitions: number;
  readonly replicationFactor: number;
  readonly config: Readonly<Record<string, string>>;
  /** Whether an existing topic of that name is an error. */
  readonly mustBeNew: boolean;
}

/** The topics and groups of one run. Nothing else is ever deleted. */
export class OwnResources {
  readonly #brokers: Brokers;
  readonly topics = new Set<string>();
  readonly groups = new Set<string>();
  /** The topics that have had leaders, and whose deletion has not been requested. */
  readonly #created = new Set<string>();

  constructor(brokers: Brokers) {
    this.#brokers = brokers;
  }

  /** Creates a topic, and waits for its leaders. A topic that existed before does not become the run's own. */
  async createTopic({ config, mustBeNew, ...topic }: NewTopic, signal: AbortSignal): Promise<void> {
    const { name } = topic;
    const configs = Object.entries(config).map(([key, value]) => ({ name: key, value }));
    const body = { topics: [{ ...topic, configs }], timeoutMs: REQUEST_MS_MAX };
    const limits = { timeoutMs: WAIT_MS_MAX, signal };
    await waitFor({ what: `the creation of ${name}`, ...limits }, async () => {
      const controller = await this.#brokers.controller();
      // A request without a response may still create the topic.
      const isRetry = this.topics.has(name);
      this.topics.add(name);
      const response = await this.#brokers.request(controller, createTopics, body, { timeoutMs: 2 * REQUEST_MS_MAX });
      const result = response.topics[0]!;
      const isRejected = result.errorCode !== errorCodes.NONE && result.errorCode !== errorCodes.REQUEST_TIMED_OUT;
      if (isRejected && !isRetry) this.topics.delete(name);
      const mayExist = isRetry || !mustBeNew;
      if (!(mayExist && result.errorCode === errorCodes.TOPIC_ALREADY_EXISTS))
        checkResponse(`cannot create ${name}`, result);
      return true;
    });
    await waitFor({ what: `the leaders of ${name}`, ...limits }, async () => {
      const partitions = (await this.#brokers.metadata([name])).topics[0]?.partitions ?? [];
      return partitions.length > 0 && partitions.every(({ leaderId }) => leaderId >= 0) ? true : undefined;
    });
    this.#created.add(name);
  }

  /**
   * Returns the topics that were created but no longer exist, and forgets them. All these brokers must be live and
   * agree, because one that has lost its own disk knows no topic until it has caught up.
   */
  async takeLost(brokers: readonly Address[]): Promise<string[]> {
    const names = [...this.#created];
    if (names.length === 0) return [];
    const views = await Promise.allSettled(brokers.map((broker) => this.#brokers.metadata(names, broker)));
    const isUnknown = (name: string, { brokers: live, topics }: MetadataResponse) =>
      live.length === brokers.length &&
      topics.find((topic) => topic.name === name)?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    const lost = names.filter((name) =>
      views.every((view) => view.status === "fulfilled" && isUnknown(name, view.value)),
    );
    for (const name of lost) {
      this.#created.delete(name);
      this.topics.delete(name);
    }
    return lost;
  }

  /** Deletes the groups and the topics. Returns one sentence for each that remains. */
  async remove(): Promise<string[]> {
    const groups = await Promise.allSettled([...this.groups].map((group) => this.#deleteGroup(group)));
    const topics = await Promise.allSettled([...this.topics].map((topic) => this.#deleteTopic(topic)));
    return [...groups, ...topics].flatMap((result) =>
      result.status === "rejected" ? [(result.reason as Error).message] : [],
    );
  }

  async #deleteGroup(group: string): Promise<void> {
    await waitFor({ what: `the deletion of the group ${group}`, timeoutMs: WAIT_MS_MAX, pollMs: POLL_MS }, async () => {
      const coordinator = await this.#brokers.coordinator("group", group);
      const body = { groupsNames: [group] };
      const { results } = await this.#brokers.request(coordinator, deleteGroups, body, { timeoutMs: REQUEST_MS_MAX });
      const { errorCode } = results[0]!;
      if (errorCode === errorCodes.NON_EMPTY_GROUP) throw new Error("it still has a member");
      if (errorCode !== errorCodes.GROUP_ID_NOT_FOUND) checkResponse(`cannot delete the group ${group}`, { errorCode });
      return true;
    });
    this.groups.delete(group);
  }

  async #deleteTopic(topic: string): Promise<void> {
    this.#created.delete(topic);
    await waitFor({ what: `the deletion of the topic ${topic}`, timeoutMs: WAIT_MS_MAX, pollMs: POLL_MS }, async () => {
      const body = { topicNames: [topic], timeoutMs: REQUEST_MS_MAX };
      const options = { versionMax: DELETE_TOPICS_VERSION, timeoutMs: 2 * REQUEST_MS_MAX };
      const { responses } = await this.#brokers.request(await this.#brokers.controller(), deleteTopics, body, options);
      const result = responses[0]!;
      if (result.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) return true;
      checkResponse(`cannot delete the topic ${topic}`, result);
      return true;
    });
    this.topics.delete(topic);
  }
}
