/** Tabs of one resource. Each has its own address, so they are links. */
interface Props {
  readonly label: string;
  readonly tabs: readonly {
    readonly name: string;
    readonly href: string;
    readonly isCurrent: boolean;
    /** A number to show after the name. */
    readonly badge?: string;
  }[];
}

export function Tabs({ label, tabs }: Props) {
  return (
    <nav class="tabs" aria-label={label}>
      {tabs.map(({ name, href, isCurrent, badge }) => (
        <a key={name} class="tab" data-name={name} href={href} aria-current={isCurrent ? "page" : undefined}>
          {badge === undefined ? (
            name
          ) : (
            <span>
              {name} <span class="badge">{badge}</span>
            </span>
          )}
        </a>
      ))}
    </nav>
  );
}
