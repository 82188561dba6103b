import * as z from "zod/mini";

const natural = z.int().check(z.minimum(0));

/** Schema of a `SurvivorRecord`. */
export const survivorSchema = z.object({
  clusterId: z.string(),
  birth: z.nullable(z.string()),
  survivor: z.object({
    id: natural,
    witness: z.boolean(),
    term: natural,
    commit: natural,
    firstIndex: natural,
    lastIndex: natural,
    terms: z.array(z.object({ term: natural, from: natural })).check(z.minLength(1)),
  }),
});
