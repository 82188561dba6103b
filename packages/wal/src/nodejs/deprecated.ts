/** Released names that remain available as aliases. */

export {
  /** @deprecated Use `createDurableDirectory`. */ createDurableDirectory as makeDurableFolder,
} from "./create-durable-directory.ts";
