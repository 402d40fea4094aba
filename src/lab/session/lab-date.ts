/** When every lab starts. The page can't import the kernel's `EPOCH_SECONDS`. */
const EPOCH_MS = Date.UTC(2026, 10, 2, 8);

/** The date on the lab's hosts, such as `3 Nov 2027`. */
export function formatLabDate(atUs: number, skippedUs = 0): string {
  return new Date(EPOCH_MS + (atUs + skippedUs) / 1_000)
    .toUTCString()
    .slice(5, 16)
    .replace(/^0/, '');
}
