// Each client is a program that reads a case (see `cases.ts`) with `brokers` and `registry` as JSON from standard
// input. It registers the reference, produces the value of each version, tries the incompatible version, and consumes
// the topic. It prints `{ rejectedWith, consumed }`: the HTTP status for the incompatible version, and the values.
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { INSTALL_BEFORE } from "../../install-date.ts";
import { type Run, works } from "../clients/checks.ts";

const SOURCE = join(root, "tools/compat/schemas");
/** The npm clients are installed here on demand, so that they are not dependencies of the workspace. */
const INSTALLED = join(root, "node_modules/.cache/schema-clients");
const INSTALL_MS_MAX = 600_000;

export interface Environment {
  readonly python: string;
  /** A temporary directory. */
  readonly directory: string;
}

interface Client {
  /** Resolves to installation advice if the client cannot run. */
  missing(environment: Environment): Promise<string | undefined>;
  /** Installs or builds the client, and resolves to its command. */
  prepare(run: Run, environment: Environment): Promise<string[]>;
}

export const CLIENTS: Readonly<Record<string, Client>> = {
  kafkajs: npmClient("kafkajs", ["@kafkajs/confluent-schema-registry@4.1.0"]),
  "confluent-javascript": npmClient("confluent-javascript", ["@confluentinc/schemaregistry@1.10.1"]),
  "confluent-kafka": {
    async missing({ python }) {
      const modules = ["avro", "json_schema", "protobuf"].map((name) => `confluent_kafka.schema_registry.${name}`);
      if (await works([python, "-c", `import ${modules.join(", ")}`])) return undefined;
      return "pip install -r tools/compat/schemas/requirements.txt, and select that Python with --python";
    },
    prepare: async (_run, { python }) => [python, "-B", join(SOURCE, "with_confluent_kafka.py")],
  },
  "franz-go": {
    missing: async () => ((await works(["go", "version"])) ? undefined : "install Go: https://go.dev/dl"),
    async prepare(run, { directory }) {
      const program = join(directory, "franz-go");
      const module = join(root, "tools/compat/clients/franz-go");
      await run(["go", "build", "-C", module, "-o", program, "./schemas"], { timeoutMs: INSTALL_MS_MAX });
      return [program];
    },
  },
};

function npmClient(name: string, packages: readonly string[]): Client {
  return {
    missing: async () => undefined,
    async prepare(run) {
      const prefix = join(INSTALLED, name);
      const flags = ["--prefix", prefix, "--save-exact", "--ignore-scripts", "--prefer-offline", "--no-audit"];
      await run(["npm", "install", "--before", INSTALL_BEFORE, ...flags, ...packages], { timeoutMs: INSTALL_MS_MAX });
      return [process.execPath, join(SOURCE, `with-${name}.mjs`), prefix];
    },
  };
}
