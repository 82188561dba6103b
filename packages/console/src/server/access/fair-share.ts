/**
 * Chooses the slot to free when all are taken and `requester` needs one: the first slot of the owner with the most.
 * Returns undefined if that would leave this owner with fewer slots than the requester, so an owner never loses a last
 * slot, and two owners never take slots from each other in turn.
 *
 * @param slots In the order in which they should be freed.
 */
export function slotToReclaim<Slot extends { readonly owner: string }>(
  slots: readonly Slot[],
  requester: string,
): Slot | undefined {
  const counts = new Map<string, number>();
  for (const { owner } of slots) counts.set(owner, (counts.get(owner) ?? 0) + 1);
  const most = Math.max(0, ...counts.values());
  if (most <= (counts.get(requester) ?? 0) + 1) return undefined;
  return slots.find(({ owner }) => counts.get(owner) === most);
}
