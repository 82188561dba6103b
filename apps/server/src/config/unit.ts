/** Kafka's setting names include the unit, usually as a suffix. */
const UNITS: readonly (readonly [RegExp, string])[] = [
  [/\.bytes\.per\.second$/, "bytes/s"],
  [/\.ms$/, "ms"],
  [/\.bytes(\.|$)/, "bytes"],
  [/\.(buffer|receive)\.size$/, "bytes"],
  [/\.(seconds|secs)$/, "s"],
  [/\.minutes$/, "min"],
  [/\.hours$/, "h"],
];

/** Returns the unit of a numeric setting, or null if it has none. */
export function unitOf(name: string): string | null {
  return UNITS.find(([end]) => end.test(name))?.[1] ?? null;
}
