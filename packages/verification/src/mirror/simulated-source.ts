import type { FetchResponse } from "@chronik/kafka-protocol";
import type { ClusterKnobs } from "@chronik/simulator/internal";
import { ClientLifecycle } from "../client/client-lifecycle.ts";
import type { Endpoint } from "../client/ports.ts";
import { demand } from "../invariants/index.ts";
import { simulatedConnection } from "./simulated-connection.ts";

const READING_API = /^(Metadata|Fetch|OffsetFetch|List\w+|Describe\w+)$/;

/**
 * Returns the knob that lets nodes reach a source from their own processes. Any request that could change the source is
 * a violation.
 *
 * @param onFetched Receives each fetch response before the mirror does.
 */
export function simulatedSource(
  servers: readonly Endpoint[],
  onFetched: (response: FetchResponse) => void,
): NonNullable<ClusterKnobs["mirrorSourceOf"]> {
  return ({ clock, timers, sockets }) => {
    const time = {
      get nowMs() {
        return clock.monotonicMs();
      },
      after: timers.set,
    };
    const lifecycle = new ClientLifecycle(time, sockets);
    return {
      listServers: (done) => timers.defer(() => done(servers)),
      connect(address) {
        const connection = simulatedConnection(lifecycle, address);
        return {
          get isOpen() {
            return connection.isOpen;
          },
          close: () => connection.close(),
          request(api, body, versions, done) {
            const isReading = READING_API.test(api.name) && (api.name !== "Metadata" || !createsTopics(body));
            demand(isReading, "the mirror sends a request that changes the source", () => api.name);
            connection.request(api, body, versions, (response) => {
              if (api.name !== "Fetch" || response instanceof Error) return done(response);
              const fetched = withOwnRecords(response as FetchResponse);
              onFetched(fetched);
              done(fetched as never);
            });
          },
        };
      },
    };
  };
}

function createsTopics(body: object): boolean {
  return !("allowAutoTopicCreation" in body) || body.allowAutoTopicCreation !== false;
}

/** The mirror modifies the records, and the simulated network may deliver the sender's own bytes. */
function withOwnRecords(response: FetchResponse): FetchResponse {
  const responses = response.responses.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((each) => ({ ...each, records: each.records && new Uint8Array(each.records) })),
  }));
  return { ...response, responses };
}
