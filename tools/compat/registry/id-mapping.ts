/** Pairs Chronik's schema ids with Confluent's, which continue from its earlier use. */
import { randomInt } from "node:crypto";
import type { Request } from "./endpoint.ts";
import type { Response } from "./schemas/family.ts";
import { UNKNOWN_ID } from "./sequence.ts";

export class IdMapping {
  readonly #toConfluent = new Map<number, number>();
  readonly #toChronik = new Map<number, number>();
  /** The highest id that Confluent is known to have used. */
  highest: number;

  constructor(highest: number) {
    this.highest = highest;
  }

  get confluentIds(): number[] {
    return [...this.#toChronik.keys()];
  }

  /** Returns the request with Confluent's ids. */
  translateRequest(request: Request): Request {
    const path = request.path.replace(/(?<=^\/schemas\/ids\/)\d+(?=[/?]|$)/, (id) =>
      String(this.#toConfluent.get(Number(id)) ?? id),
    );
    const id = request.body?.id;
    if (typeof id !== "number" || id < 1 || id >= UNKNOWN_ID) return { ...request, path };
    // An unused id is paired only once an import succeeds. The gap keeps other clients from taking it first.
    const theirs = this.#toConfluent.get(id) ?? this.highest + randomInt(100, 1000);
    return { ...request, path, body: { ...request.body, id: theirs } };
  }

  /** Returns Confluent's response with Chronik's ids. If both responses have a new id, the two become a pair. */
  translateResponse(path: string, confluent: Response, chronik: Response): Response {
    const [ours, theirs] = [chronik, confluent].map(({ body }) => (body as { id?: number }).id);
    if (theirs) this.highest = Math.max(this.highest, theirs);
    if (ours && theirs && !this.#toConfluent.has(ours) && !this.#toChronik.has(theirs)) this.#pair(ours, theirs);
    const translate = (id: number): unknown => this.#toChronik.get(id) ?? (id === 0 ? id : `Confluent's ${id}`);
    // Confluent's highest id can be one whose registration was reverted.
    const translateMax = (id: number): unknown =>
      translate(id === this.highest ? Math.max(...this.#toChronik.keys()) : id);
    const visit = (value: unknown): unknown => {
      if (Array.isArray(value)) return value.map(visit);
      if (typeof value === "number" && path.includes("/referencedby")) return translate(value);
      if (typeof value !== "object" || value === null) return value;
      const members = Object.entries(value).map(([name, member]) => [
        name,
        name === "id" ? translate(member) : name === "maxId" ? translateMax(member) : member,
      ]);
      return Object.fromEntries(members);
    };
    return { status: confluent.status, body: visit(confluent.body) };
  }

  /** Removes the pair of an id whose registration was reverted. Chronik issues such an id again, unlike Confluent. */
  forget(ours: number | undefined): void {
    this.#toChronik.delete(this.#toConfluent.get(ours!)!);
    this.#toConfluent.delete(ours!);
  }

  #pair(ours: number, theirs: number): void {
    this.#toConfluent.set(ours, theirs);
    this.#toChronik.set(theirs, ours);
  }
}
