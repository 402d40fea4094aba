/*
 * Imports the player, and can try again without a reload.
 *
 * Chromium remembers a failed import for the life of the page, and that includes each file that the
 * module imports. So a retry spells their folder differently, with percent-encoded letters. The
 * server reads the same paths, but to the browser they're all new modules.
 */
import { findFileUrl } from '../ui/loading/diagnose.ts';
import type * as openDemos from './open-demos.ts';

type PlayerModule = typeof openDemos;

/** One promise keeps the clicks in order. Separate imports can resolve in any order. */
let player: Promise<PlayerModule> | undefined;
/** Known after the first attempt, except in a browser whose error doesn't name it. */
let playerUrl: string | undefined;
let retries = 0;

export function loadPlayer(): Promise<PlayerModule> {
  return (player ??= importPlayer());
}

/** For when one of the player's own imports has failed. */
export function forgetPlayer(): void {
  player = undefined;
}

async function importPlayer(): Promise<PlayerModule> {
  try {
    if (playerUrl) return await import(/* @vite-ignore */ respell(playerUrl, ++retries));
    const loaded = await import('./open-demos.ts');
    playerUrl = loaded.url;
    return loaded;
  } catch (error) {
    const url = findFileUrl(error);
    if (url?.includes('/open-demos.')) playerUrl ??= url;
    forgetPlayer();
    throw error;
  }
}

/** Each bit of `attempt` encodes one character of the file's folder. */
function respell(url: string, attempt: number): string {
  const encode = (character: string, at: number): string =>
    (attempt >> at) % 2 === 1 ? `%${character.codePointAt(0)!.toString(16)}` : character;
  return url.replace(/[^/]+(?=\/[^/]+$)/, (folder) => [...folder].map(encode).join(''));
}
