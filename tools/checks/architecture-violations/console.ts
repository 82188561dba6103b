// Deliberate violation: imports both the console's page and its back end.
import * as page from "../../../packages/console/src/page/hex.ts";
import * as server from "../../../packages/console/src/server/parse-json.ts";

export const both = [page, server];
