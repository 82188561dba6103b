// A local npm registry on a free port of 127.0.0.1. Sends its address to its parent and exits with it.
import type { Server } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { join } from "node:path";

const [verdaccio = "", directory = ""] = process.argv.slice(2);
const { runServer } = createRequire(import.meta.url)(verdaccio);
const server: Server = await runServer({
  configPath: join(directory, "config.yaml"),
  storage: join(directory, "storage"),
  auth: {},
  uplinks: {},
  packages: { "@chronik/*": { access: "$all", publish: "$all" } },
  max_body_size: "100mb",
  log: { type: "stdout", level: "warn" },
});
process.on("disconnect", () => process.exit());
server.listen(0, "127.0.0.1", () => process.send!(`http://127.0.0.1:${(server.address() as AddressInfo).port}`));
