/** Also unfolds the strips in a short window. */
export function focusHandle(): void {
  document.querySelector<HTMLElement>('.q-history [role=slider]')?.focus();
}
