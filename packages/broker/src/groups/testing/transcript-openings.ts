/** Common beginnings of transcripts, for groups without an initial rebalance delay. */

/** `a` has joined, and the group waits for its assignment. */
export const ONE_JOINED = `
  > join a old
  = PreparingRebalance 0
  > wait 0
  at 0
  a <- a-1 joined generation 1, leader a-1, consumer/range, members a-1
  = CompletingRebalance 1
`;

/** `a` is the only member, and owns `x`. */
export const ONE_STABLE = `
  ${ONE_JOINED}
  > sync a a:x
  log <- generation 1, leader a-1, [a-1:x]
  > store
  a <- assigned [x]
  = Stable 1
`;

/** `a` and `b` have joined, and the group waits for the assignment of its leader `a`. */
export const TWO_JOINED = `
  > join a old
  = PreparingRebalance 0
  > join b old
  > wait 0
  at 0
  a <- a-1 joined generation 1, leader a-1, consumer/range, members a-1 b-2
  b <- b-2 joined generation 1, leader a-1, consumer/range
  = CompletingRebalance 1
`;

/** `a` owns `x`. `b` owns `y`, but has not fetched its assignment yet. */
export const TWO_STABLE = `
  ${TWO_JOINED}
  > sync a a:x b:y
  log <- generation 1, leader a-1, [a-1:x b-2:y]
  > store
  a <- assigned [x]
  = Stable 1
`;

/** `a` is the only member, with the instance id `one`, and owns `x`. */
export const STATIC_STABLE = `
  > join a static=one
  = PreparingRebalance 0
  > wait 0
  at 0
  a <- one-1 joined generation 1, leader one-1, consumer/range, members one-1
  = CompletingRebalance 1
  > sync a static=one a:x
  log <- generation 1, leader one-1, [one-1:x]
  > store
  a <- assigned [x]
  = Stable 1
`;

/** The leader `a` has the instance id `one` and owns `x`. The dynamic member `b` has fetched its assignment `y`. */
export const STATIC_AND_DYNAMIC_STABLE = `
  > join a static=one
  = PreparingRebalance 0
  > join b old
  > wait 0
  at 0
  a <- one-1 joined generation 1, leader one-1, consumer/range, members one-1 b-2
  b <- b-2 joined generation 1, leader one-1, consumer/range
  = CompletingRebalance 1
  > sync a static=one a:x b:y
  log <- generation 1, leader one-1, [one-1:x b-2:y]
  > store
  a <- assigned [x]
  = Stable 1
  > sync b
  b <- assigned [y]
`;
