/** State that is stored in the metadata log. */
import {
  type Acl,
  addAcls,
  awaitConfigs,
  type Cluster,
  type ConfigResource,
  changeConfigs,
  changeQuotas,
  findPartitions,
  listAcls,
  listQuotas,
  listUsers,
  readConfigs,
  removeTopics,
  topicExists,
  upsertUser,
  withRetries,
} from "../../../../packages/client/src/index.ts";
import { expectSame } from "../expect.ts";
import { createTopic } from "./topics.ts";
import type { RunningWorkload, Workload } from "./workload.ts";

/** Changes a setting in each round, and expects the resource to keep that and its `fixed` settings. */
function changing(
  client: Cluster,
  resource: ConfigResource,
  name: string,
  fixed = {},
): Required<Pick<RunningWorkload, "write" | "check">> {
  const expected: Record<string, string> = { ...fixed };
  return {
    async write(round) {
      const change = { name, value: `${1_000_000_000 + round}` };
      await withRetries(() => changeConfigs(client, resource, [change]));
      expected[name] = change.value;
    },
    async check({ client }) {
      await withRetries(() => awaitConfigs(client, resource, [{ name, value: expected[name]! }]));
      const configs = await withRetries(() => readConfigs(client, resource));
      const own = configs.filter((each) => each.source === resource.type && each.name in expected);
      const found = Object.fromEntries(own.map((each) => [each.name, each.value]));
      expectSame(`the ${resource.type} configuration`, found, expected);
    },
  };
}

export const topicConfigs: Workload = {
  name: "topic configurations",
  async start({ client }) {
    const fixed = { "max.message.bytes": "123456", "message.timestamp.type": "LogAppendTime" };
    await createTopic(client, "configured", fixed, 5);
    await createTopic(client, "deleted");
    expectSame("the deletion", await removeTopics(client, ["deleted"]), [{ name: "deleted", error: null }]);
    const { write, check } = changing(client, { type: "topic", name: "configured" }, "retention.ms", fixed);
    return {
      write,
      async check(target) {
        await check(target);
        expectSame("the number of partitions", (await findPartitions(target.client, "configured")).length, 5);
        expectSame("whether the deleted topic exists", await topicExists(target.client, "deleted"), false);
      },
    };
  },
};

export const nodeConfigs: Workload = {
  name: "node configurations",
  needs: "node configurations",
  start: async ({ client }) => changing(client, { type: "cluster" }, "log.retention.ms"),
};

const ACL: Acl = {
  principal: "User:alice",
  permission: "ALLOW",
  operation: "READ",
  resourceType: "TOPIC",
  patternType: "PREFIXED",
  resourceName: "orders-",
  host: "*",
};

export const accessControl: Workload = {
  name: "users, ACLs and quotas",
  needs: "access control",
  async start({ client }) {
    const credential = { mechanism: "SCRAM-SHA-512", iterations: 5000 } as const;
    const quota = { quota: "producer_byte_rate", value: 1_000_000 };
    await upsertUser(client, "alice", { password: "not-a-secret", mechanisms: [credential.mechanism], ...credential });
    await addAcls(client, [ACL]);
    await changeQuotas(client, { user: "alice" }, [quota]);
    return {
      async check({ client }) {
        expectSame("users", await withRetries(() => listUsers(client)), [{ user: "alice", credentials: [credential] }]);
        expectSame("ACLs", await withRetries(() => listAcls(client)), [ACL]);
        expectSame("quotas", await withRetries(() => listQuotas(client, {})), [{ user: "alice", ...quota }]);
      },
    };
  },
};
