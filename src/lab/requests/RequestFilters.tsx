import type { Signal } from '@preact/signals';
import { useSignal } from '@preact/signals';
import type { RequestRow } from '../../../labs/host/protocol/protocol.ts';
import type { RequestFeed } from './request-feed.ts';
import CodeText from '../../ui/CodeText.tsx';
import { formatRow } from './row-text.ts';
import { copyText } from '../../ui/copy-text.ts';

interface Props {
  feed: RequestFeed;
  text: Signal<string>;
  rows: readonly RequestRow[];
}

/** The toolbar above the request list. */
export default function RequestFilters({ feed, text, rows }: Props) {
  const copied = useSignal('Copy');
  const only = feed.only.value === 'all' ? 'latest' : feed.only.value;
  const cause = only === 'latest' ? feed.latest.value : only;
  const name = cause === undefined ? 'a command' : <CodeText text={feed.nameOf(cause)} />;
  const copy = async (): Promise<void> => {
    const isCopied = await copyText(`${rows.map(formatRow).join('\n')}\n`);
    copied.value = isCopied ? 'Copied' : 'Copy failed';
    setTimeout(() => (copied.value = 'Copy'), 2_000);
  };
  return (
    <div class="q-requests-bar">
      <label class="q-requests-only">
        <input
          type="checkbox"
          checked={feed.shownInput !== undefined}
          disabled={cause === undefined}
          onChange={(event) => {
            feed.only.value = event.currentTarget.checked ? only : 'all';
          }}
        />
        <span>Only requests caused by {name}</span>
      </label>
      <input
        type="search"
        placeholder="Filter: pods, cp-1, 403 …"
        aria-label="Filter requests"
        value={text.value}
        onInput={(event) => {
          text.value = event.currentTarget.value;
        }}
      />
      <label>
        <input
          type="checkbox"
          checked={feed.hasRaft.value}
          onChange={(event) => feed.addRaft(event.currentTarget.checked)}
        />
        Raft
      </label>
      <button
        type="button"
        aria-pressed={feed.isPaused.value}
        onClick={() => feed.pause(!feed.isPaused.value)}
      >
        Freeze list
      </button>
      <button type="button" disabled={rows.length === 0} onClick={() => void copy()}>
        {copied.value}
      </button>
      <button type="button" disabled={rows.length === 0} onClick={() => feed.clear()}>
        Clear
      </button>
    </div>
  );
}
