import { type MirrorSource, SCHEMAS_TOPIC, type SourceConnection } from "@chronik/broker/internal";
import {
  type AnyApi,
  describeConfigs,
  errorCodes,
  fetch,
  metadata,
  offsetFetch,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { type CopyOptions, MIRROR_FILE, MIRROR_SERVERS } from "./copy-options.ts";
import { CopyProgress } from "./copy-progress.ts";

/**
 * The access of the embedded nodes to the source of a copy. It lies between their mirror and the network, where it
 * measures the progress, and makes the mirror tolerate what a consumer may not read.
 *
 * Invariant: once it is closed, nothing is sent to the source. Otherwise any client of the test's nodes could start
 * another mirror with the caller's credentials.
 */
export class SourceLink {
  readonly options: CopyOptions;
  readonly progress: CopyProgress;
  /** The groups whose offsets may not be read. They are left out. */
  readonly deniedGroups: Set<string> = new Set();
  /** The topics whose settings may not be read. They get the defaults. */
  readonly topicsWithoutConfigs: Set<string> = new Set();
  readonly #connections = new Set<SourceConnection>();
  #isClosed = false;

  constructor(options: CopyOptions) {
    this.options = options;
    this.progress = new CopyProgress(options.bytesMax);
  }

  /** The settings for a node that starts now. */
  get configs(): Readonly<Record<string, string>> {
    const { brokers, commandConfig } = this.options;
    if (this.#isClosed) return {};
    return { [MIRROR_SERVERS]: brokers, ...(commandConfig !== null && { [MIRROR_FILE]: commandConfig }) };
  }

  /** Returns what a node uses instead of the source that it has made from {@link configs}. */
  wrap(source: MirrorSource): MirrorSource {
    return {
      ...source,
      listServers: (done) => (this.#isClosed ? reject(done) : source.listServers(done)),
      connect: (address) => (this.#isClosed ? CLOSED_CONNECTION : this.#watch(source.connect(address))),
    };
  }

  close(): void {
    this.#isClosed = true;
    for (const connection of this.#connections) connection.close();
    this.#connections.clear();
  }

  #watch(connection: SourceConnection): SourceConnection {
    this.#connections.add(connection);
    return {
      get isOpen() {
        return connection.isOpen;
      },
      request: (api, body, options, done) => {
        if (this.#isClosed) return reject(done);
        connection.request(api, body, options, (response) => {
          done(response instanceof Error ? response : (this.#receive(api, response) as typeof response));
          // The limit must hold even if the caller is slow to notice the failure.
          if (this.progress.failure !== null) this.close();
        });
      },
      close: () => connection.close(),
    };
  }

  /** Returns the response that the mirror receives. */
  #receive(api: AnyApi, response: unknown): unknown {
    if (api.key === metadata.key) this.progress.addTopics(response as ResponseOf<typeof metadata>);
    if (api.key === fetch.key) this.progress.addRecords(response as ResponseOf<typeof fetch>);
    if (api.key === offsetFetch.key) return this.#withoutDeniedGroups(response as ResponseOf<typeof offsetFetch>);
    if (api.key === describeConfigs.key) return this.#withDefaults(response as ResponseOf<typeof describeConfigs>);
    return response;
  }

  /** Describe on the cluster lists all groups, including those of other teams. A migration needs them, a test not. */
  #withoutDeniedGroups(response: ResponseOf<typeof offsetFetch>): ResponseOf<typeof offsetFetch> {
    const isDenied = ({ errorCode }: { errorCode: number }) => errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED;
    for (const { groupId } of response.groups.filter(isDenied)) this.deniedGroups.add(groupId);
    return { ...response, groups: response.groups.filter((group) => !isDenied(group)) };
  }

  /** A consumer has no DescribeConfigs. The records are the same without it, and a test can do with the defaults. */
  #withDefaults(response: ResponseOf<typeof describeConfigs>): ResponseOf<typeof describeConfigs> {
    const results = response.results.map((result) => {
      const { errorCode, resourceName: topic } = result;
      // The registry needs its topic compacted.
      if (errorCode !== errorCodes.TOPIC_AUTHORIZATION_FAILED || topic === SCHEMAS_TOPIC) return result;
      this.topicsWithoutConfigs.add(topic);
      return { ...result, errorCode: errorCodes.NONE, configs: [] };
    });
    return { ...response, results };
  }
}

const CLOSED_CONNECTION: SourceConnection = {
  isOpen: false,
  request: (_api, _body, _options, done) => reject(done),
  close() {},
};

function reject(done: (error: Error) => void): void {
  process.nextTick(done, new Error("the copy has ended, and this node no longer contacts from.brokers"));
}
