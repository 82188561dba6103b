import type { CommandResult } from "../command.ts";
import type { MetadataImage } from "../image.ts";

/** The result of applying a command to an image. */
export interface Outcome {
  readonly image: MetadataImage;
  readonly result: CommandResult;
}

export const SUCCESS: CommandResult = { error: 0, message: null };

export function accept(image: MetadataImage): Outcome {
  return { image, result: SUCCESS };
}

/** Rejects a command, leaving the image unchanged. */
export function reject(image: MetadataImage, error: number, message: string): Outcome {
  return { image, result: { error, message } };
}
