/* The team's path that this tab is following, so that each of its items can lead back to it. */
import { readTabText, writeTabText } from '../../storage/tab-storage.ts';

const KEY = 'quorate:current-path';
export const BACK_TO_PATH = 'Back to your path';

export interface CurrentPath {
  readonly url: string;
  readonly title: string;
  /** The URL paths of its items on this site. */
  readonly pages: readonly string[];
}

export function followPath(path: CurrentPath): void {
  writeTabText(KEY, JSON.stringify(path));
}

/** Undefined unless this page is one of its items. An on-call check has its own way back. */
export function findCurrentPath(): CurrentPath | undefined {
  const path = JSON.parse(readTabText(KEY) ?? 'null') as CurrentPath | null;
  if (!path || window !== top || new URLSearchParams(location.search).has('check'))
    return undefined;
  return path.pages.includes(location.pathname) && path.url !== location.href ? path : undefined;
}
