/* The on-call check that an incident's page is part of, which its `?check=` names. */
import { computed, signal } from '@preact/signals';
import { linkTo } from '../../link-to.ts';
import { pathOfCheck } from './check-link.ts';
import { checkOf, maybeSaveClock, readRun, type Run } from './on-call-run.ts';

/** Undefined outside a check. */
export const pageRun = signal<Run | undefined>(undefined);
/** Unlike `pageRun`, these don't change every second. */
export const pageCheck = computed(() => pageRun.value && checkOf(pageRun.value));
export const isHelpOff = computed(() => pageRun.value?.isEnded === false);

export function updatePageRun(check: string): void {
  maybeSaveClock(Date.now());
  pageRun.value = readRun(check, Date.now());
}

/** Keeps `pageRun` current. Returns false, and leaves for the check, if it hasn't started. */
export function joinCheck(check: string): boolean {
  updatePageRun(check);
  if (pageRun.peek() === undefined) {
    // Someone was sent the incident's URL instead of the check's.
    location.replace(linkTo(pathOfCheck(check)));
    return false;
  }
  setInterval(() => updatePageRun(check), 1_000);
  return true;
}
