import { DockerfileParser, From, JSONInstruction, ModifiableInstruction, PropertyInstruction } from "dockerfile-ast";

export interface Instruction {
  readonly keyword: string;
  readonly text: string;
  readonly words: string[];
  /** The arguments, if they are in the JSON form. */
  readonly list: string[] | undefined;
  readonly flags: Record<string, string | null>;
  /** The variables of ENV. */
  readonly pairs: [string, string][];
}

interface Stage {
  readonly from: string;
  readonly name: string | undefined;
  readonly instructions: Instruction[];
}

/** Returns the stages of a Dockerfile in order. */
export function stagesOf(text: string): Stage[] {
  const stages: Stage[] = [];
  for (const instruction of DockerfileParser.parse(text).getInstructions()) {
    const keyword = instruction.getKeyword();
    if (instruction instanceof From) {
      stages.push({ from: instruction.getImage()!, name: instruction.getBuildStage() ?? undefined, instructions: [] });
      continue;
    }
    const list =
      instruction instanceof JSONInstruction ? instruction.getJSONStrings().map((each) => each.getJSONValue()) : [];
    const flags = instruction instanceof ModifiableInstruction ? instruction.getFlags() : [];
    const pairs = instruction instanceof PropertyInstruction ? instruction.getProperties() : [];
    stages.at(-1)!.instructions.push({
      keyword,
      text: instruction.getArgumentsContent() ?? "",
      words: instruction.getArguments().map(String),
      list: list.length > 0 ? list : undefined,
      flags: Object.fromEntries(flags.map((flag) => [flag.getName(), flag.getValue()])),
      pairs: pairs.map((pair) => [pair.getName(), pair.getValue()!]),
    });
  }
  return stages;
}
