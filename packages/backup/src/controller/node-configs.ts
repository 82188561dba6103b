/** What a restore point keeps of the dynamic configurations of single nodes, which may hold secrets. */
import { ALL_NODES, type MetadataImage, NODE_SYNONYMS, STATEMENT } from "@chronik/broker/internal";

type Image = Pick<MetadataImage, "nodes" | "nodeConfigs">;

/** The topic defaults that every node overrides with the same value, and which are thus those of the cluster. */
function unanimousDefaults({ nodes, nodeConfigs }: Image): Map<string, string> {
  const shared = new Map<string, string>();
  for (const name of Object.values(NODE_SYNONYMS)) {
    const [value, ...others] = new Set(Array.from(nodes.keys(), (node) => nodeConfigs.get(node)?.get(name)));
    if (value !== undefined && others.length === 0) shared.set(name, value);
  }
  return shared;
}

/** Makes the unanimous topic defaults cluster settings. */
export function withUnanimousDefaults(image: MetadataImage): MetadataImage {
  const shared = unanimousDefaults(image);
  if (shared.size === 0) return image;
  const cluster = new Map([...(image.nodeConfigs.get(ALL_NODES) ?? []), ...shared]);
  return { ...image, nodeConfigs: new Map(image.nodeConfigs).set(ALL_NODES, cluster) };
}

/** The names of the configurations that a restore lacks. */
export function nodeConfigNamesOf(image: Image): string[] | undefined {
  const shared = unanimousDefaults(image);
  const all = [...image.nodeConfigs].flatMap(([node, configs]) => (node === ALL_NODES ? [] : [...configs.keys()]));
  const names = all.filter((name) => !shared.has(name) && name !== STATEMENT);
  return names.length === 0 ? undefined : [...new Set(names)].sort();
}
