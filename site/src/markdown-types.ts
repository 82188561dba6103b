// The types of the markdown-it inside VitePress, which exports only that of the parser itself.
import type { MarkdownRenderer } from "vitepress";

export type Token = ReturnType<MarkdownRenderer["parse"]>[number];
export type StateCore = InstanceType<MarkdownRenderer["core"]["State"]>;
export type StateBlock = InstanceType<MarkdownRenderer["block"]["State"]>;
