import { violations } from "./clock.ts";

export const cycle = violations;
