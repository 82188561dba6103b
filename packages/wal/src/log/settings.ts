import { DURATION, type NumberRule, numericOptions, SIZE } from "../input/options.ts";
import type { LogSettings } from "./types.ts";

/** An index entry holds a position as a signed 32-bit integer. */
const SEGMENT_BYTES_MAX = 2 ** 31 - 1;

const RULES: Record<keyof LogSettings, NumberRule> = {
  segmentBytesMax: SIZE,
  segmentAgeMsMax: DURATION,
  indexIntervalBytes: SIZE,
  indexBytesMax: SIZE,
  unsyncedRecordsMax: SIZE,
};

export const LOG_SETTING_NAMES: readonly string[] = Object.keys(RULES);

/** Returns a checked copy of the settings that are set. */
export function checkedSettings(settings: Partial<LogSettings> | undefined): Partial<LogSettings> {
  const checked = numericOptions("the log's settings", settings, RULES);
  if ((checked.segmentBytesMax ?? 0) > SEGMENT_BYTES_MAX) checked.segmentBytesMax = SEGMENT_BYTES_MAX;
  return checked;
}
