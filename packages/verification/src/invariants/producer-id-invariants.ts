import { demand } from "./violation.ts";

/**
 * A producer id is issued once. Only the producers of one transactional id may receive the same producer id again.
 * This also holds when the metadata is rolled back, because producers outlive the rollback.
 */
export class ProducerIdInvariants {
  readonly #owners = new Map<number, { readonly client: string; readonly transactionalId: string | null }>();

  /** Records a successful InitProducerId response. */
  issued(producerId: number, client: string, transactionalId: string | null): void {
    const owner = this.#owners.get(producerId);
    demand(
      owner === undefined || (transactionalId !== null && owner.transactionalId === transactionalId),
      "a producer id is issued twice",
      () => `producer id ${producerId}, to ${owner?.client} and to ${client}`,
    );
    this.#owners.set(producerId, { client, transactionalId });
  }
}
