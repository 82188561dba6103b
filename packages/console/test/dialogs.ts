import type { Locator, Page } from "playwright-core";
import { button } from "./sign-in.ts";

export async function open(page: Page, action: string): Promise<Locator> {
  await button(page, action).click();
  return page.getByRole("dialog");
}

export function submitOf(dialog: Locator): Locator {
  return dialog.locator("button[type=submit]");
}

export function confirm(dialog: Locator): Promise<void> {
  return submitOf(dialog).click();
}

export async function complete(dialog: Locator, message: string): Promise<void> {
  await confirm(dialog);
  await dialog.page().getByText(message, { exact: true }).waitFor();
}
