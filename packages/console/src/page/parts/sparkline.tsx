/** A full-width chart of the last few minutes. It is decorative, because the value is also shown as text. */
interface Props {
  /** In ascending time order. */
  readonly points: readonly (readonly [atMs: number, value: number])[];
}

const WIDTH = 1000;
const HEIGHT = 100;

export function Sparkline({ points }: Props) {
  const fromMs = points[0]?.[0] ?? 0;
  const spanMs = (points.at(-1)?.[0] ?? 0) - fromMs || 1;
  const top = ceiling(Math.max(0, ...points.map(([, value]) => value)));
  const x = (atMs: number) => ((atMs - fromMs) / spanMs) * WIDTH;
  const y = (value: number) => HEIGHT - 2 - (value / top) * (HEIGHT - 6);
  const line = points.map(([atMs, value]) => `${x(atMs).toFixed(1)} ${y(value).toFixed(1)}`).join("L");
  return (
    <svg class="sparkline" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
      <path class="ground" d={`M0 ${HEIGHT - 0.5}H${WIDTH}`} />
      {points.length > 1 && (
        <>
          <path class="area" d={`M0 ${HEIGHT}L${line}L${WIDTH} ${HEIGHT}Z`} />
          <path class="line" d={`M${line}`} />
        </>
      )}
    </svg>
  );
}

/** Rounds up to 1, 2 or 5 times a power of ten, which keeps the scale stable under small changes. */
function ceiling(value: number): number {
  if (value <= 0) return 1;
  const unit = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 5, 10].map((step) => step * unit).find((one) => one >= value)!;
}
