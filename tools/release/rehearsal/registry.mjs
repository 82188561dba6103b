// A local npm registry on 127.0.0.1, by default on a free port. Sends its address to its parent and exits with it.
import { createRequire } from "node:module";
import { join } from "node:path";

const [verdaccio, directory, port = "0"] = process.argv.slice(2);
const { runServer } = createRequire(import.meta.url)(verdaccio);
const server = await runServer({
  configPath: join(directory, "config.yaml"),
  storage: join(directory, "storage"),
  auth: {},
  uplinks: {},
  packages: { "@chronik/*": { access: "$all", publish: "$all" } },
  max_body_size: "100mb",
  log: { type: "stdout", level: "warn" },
});
process.on("disconnect", () => process.exit());
server.listen(Number(port), "127.0.0.1", () => process.send(`http://127.0.0.1:${server.address().port}`));
