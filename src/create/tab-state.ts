/* What this tab needs to carry on after a reload, which is how an edited text is run. */
import type { AdaptRequest } from '../../labs/host/protocol/adapt.ts';
import { isLabSource } from '../../labs/host/protocol/lab-file-link.ts';
import type { LabSource } from '../../labs/host/protocol/lab-file.ts';
import { isDraft, type Draft } from './drafts.ts';
import type { EditorSnapshot } from './markdown-editor.ts';
import { DRAFTS_PREFIX } from '../document/markdown/trials.ts';
import { readTabText, writeTabText } from '../storage/tab-storage.ts';

const KEY = `${DRAFTS_PREFIX}tab`;

export type Tab = 'write' | 'preview';

/** The last text that was adapted, so that its guesses can be reopened. */
export interface LastAdapt extends AdaptRequest {
  /** The result, if it went into the editor. */
  readonly applied?: string;
}

export interface TabState {
  readonly draft: Draft;
  /** Drafts that didn't fit in localStorage. */
  readonly unsaved: readonly Draft[];
  /** The file that the lab runs, which may be older than the draft. */
  readonly running: LabSource | undefined;
  /** True if the reload came from the Run button. */
  readonly isRun: boolean;
  readonly tab: Tab;
  readonly lastAdapt?: LastAdapt | undefined;
  readonly editor: EditorSnapshot | undefined;
}

/** Returns false if the browser refuses. */
export function saveTabState(state: TabState): boolean {
  // The undo history is the only part that can be too large.
  return [state, { ...state, editor: undefined }].some((attempt) =>
    writeTabText(KEY, JSON.stringify(attempt)),
  );
}

export function readTabState(): TabState | undefined {
  try {
    const state = JSON.parse(readTabText(KEY) ?? '') as TabState;
    const hasDrafts = [state.draft, ...state.unsaved].every(isDraft);
    return hasDrafts && isLabSource(state.running ?? state.draft) ? state : undefined;
  } catch {
    return undefined;
  }
}
