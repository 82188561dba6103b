import * as z from "zod/mini";

const natural = z.int().check(z.minimum(0));

const survivor = z.object({
  id: natural,
  witness: z.boolean(),
  term: natural,
  commit: natural,
  firstIndex: natural,
  lastIndex: natural,
  terms: z.array(z.object({ term: natural, from: natural })).check(z.minLength(1)),
});

/** Schema of a `SurvivorRecord`. */
export const survivorSchema = z.object({
  clusterId: z.string(),
  clusterInstanceId: z.nullable(z.string()),
  survivor,
  sameMachine: z.optional(z.array(survivor)),
});
