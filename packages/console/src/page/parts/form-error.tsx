import { visible } from "../text.ts";

/** Explains why a form cannot be submitted. Renders nothing without a message. */
export function FormError({ message }: { message: string | null | undefined }) {
  if (!message) return null;
  return (
    <p class="form-error" role="alert">
      {visible(message)}
    </p>
  );
}
