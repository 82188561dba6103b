import { DockerfileParser } from "dockerfile-ast";

/**
 * @returns The stages of a Dockerfile in order, each with its base, its name if any, and its instructions as `{keyword,
 * text, words, list, flags, pairs}`. `list` is set for the JSON form, and `pairs` for ENV.
 */
export function stagesOf(text) {
  const stages = [];
  for (const instruction of DockerfileParser.parse(text).getInstructions()) {
    const keyword = instruction.getKeyword();
    if (keyword === "FROM") {
      stages.push({ from: instruction.getImage(), name: instruction.getBuildStage() ?? undefined, instructions: [] });
      continue;
    }
    const list = instruction.getJSONStrings?.().map((each) => each.getJSONValue()) ?? [];
    stages.at(-1).instructions.push({
      keyword,
      text: instruction.getArgumentsContent() ?? "",
      words: instruction.getArguments().map(String),
      list: list.length > 0 ? list : undefined,
      flags: Object.fromEntries(instruction.getFlags?.().map((flag) => [flag.getName(), flag.getValue()]) ?? []),
      pairs: instruction.getProperties?.().map((pair) => [pair.getName(), pair.getValue()]) ?? [],
    });
  }
  return stages;
}
