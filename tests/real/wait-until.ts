import { setTimeout as sleep } from 'node:timers/promises';

const TIMEOUT_MS = 300_000;

/** @param what completes "Timed out waiting for…" */
export async function waitUntil(
  what: string,
  isSo: () => Promise<boolean>,
  intervalMs = 1_000,
): Promise<void> {
  const deadlineMs = Date.now() + TIMEOUT_MS;
  while (!(await isSo())) {
    if (Date.now() > deadlineMs) throw new Error(`Timed out waiting for ${what}.`);
    await sleep(intervalMs);
  }
}
