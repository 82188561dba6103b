/** Schemas of the fields that several request bodies share. */
import * as z from "zod/mini";

/** At 3 bytes per UTF-16 code unit, this fits a Kafka string, which has at most 32,767 bytes. */
export const TEXT = z.string().check(z.maxLength(10_000));
export const NAME = TEXT.check(z.minLength(1));
export const PARTITION = { topic: NAME, partition: z.int32().check(z.minimum(0)) };
