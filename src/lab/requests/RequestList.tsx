import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import { RequestFeed } from './request-feed.ts';
import { matchesSearch } from './row-text.ts';
import RequestFilters from './RequestFilters.tsx';
import RequestRows from './RequestRows.tsx';
import './requests.css';

interface Props {
  session: LabSession;
}

const feeds = new WeakMap<LabSession, { run: number; feed: RequestFeed }>();

/** The feed outlives the list, so rows and filters survive a visit to another tab. */
function feedOf(session: LabSession): RequestFeed {
  const run = session.run.peek();
  const known = feeds.get(session);
  if (known?.run === run) return known.feed;
  known?.feed.close();
  const feed = new RequestFeed(session);
  feeds.set(session, { run, feed });
  return feed;
}

/** A live list of the requests between components. */
export default function RequestList({ session }: Props) {
  const feed = useMemo(() => feedOf(session), [session]);
  const text = useSignal('');
  const list = useRef<HTMLDivElement>(null);
  const isAtEnd = useRef(true);
  useEffect(() => {
    feed.show(true);
    return () => feed.show(false);
  }, [feed]);

  const only = feed.shownInput;
  const rows = feed.rows.value.filter(
    (row) => (only === undefined || row.inputs.includes(only)) && matchesSearch(row, text.value),
  );
  // Any later, and a scroll event could find new rows below, as if the reader had scrolled up.
  useLayoutEffect(() => {
    if (isAtEnd.current) list.current?.scrollTo({ top: list.current.scrollHeight });
  }, [rows.at(-1)?.id]);
  return (
    <section class="q-requests" aria-label="Requests">
      <RequestFilters feed={feed} text={text} rows={rows} />
      <div
        class="q-requests-rows"
        ref={list}
        onScroll={({ currentTarget: { clientHeight, scrollHeight, scrollTop } }) => {
          isAtEnd.current = scrollTop + clientHeight >= scrollHeight - 8;
        }}
      >
        {rows.length === 0 ? <EmptyList feed={feed} /> : <RequestRows feed={feed} rows={rows} />}
      </div>
    </section>
  );
}

function EmptyList({ feed }: { feed: RequestFeed }) {
  if (feed.rows.value.length > 0) return <p>No requests match the filter.</p>;
  return <p>Requests between components appear here. Run a command to see the ones it causes.</p>;
}
