// A payment provider that charges once per idempotency key, and the check of the services that call it.
import { exactlyOnce } from "@chronik/simulator";
import { id } from "./common.mjs";

export const PAYMENTS = "https://payments.example.com";

export const http = {
  async [PAYMENTS](request, { store }) {
    const key = request.headers.get("idempotency-key") ?? crypto.randomUUID();
    await store.set(`payments/${key}`, await request.json());
    return Response.json({ key }, { status: 201 });
  },
};

export function paidOnce({ records, store }) {
  exactlyOnce(records("orders"), store.entries("payments/"), { id, outputId: ({ value }) => value.id });
}
