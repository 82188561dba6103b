// Deliberate violations: ../architecture.ts must detect each of these imports. Nothing else reads this directory.
import { readFileSync } from "node:fs";
import * as wal from "../../../packages/wal/src/ports.ts";
import { cycle } from "./cycle.ts";
import { missing } from "./missing.ts";

export const violations = [readFileSync, missing, cycle, wal];
