/** Released names that remain available as aliases. */

export {
  /** @deprecated Use `adoptedLogDirectory`. */
  adoptedLogDirectory as adoptedFolder,
} from "./adopt-logs.ts";
