import { useSignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { RequestPeer, RequestRow } from '../../../labs/host/protocol/protocol.ts';
import type { RequestFeed } from './request-feed.ts';
import CodeText from '../../ui/CodeText.tsx';
import { formatMoment } from '../../ui/format-clock.ts';
import { formatLatency, formatPeer, formatRowStatus } from './row-text.ts';
import { explainRow } from './row-explanation.ts';

/** More than fit in the list. It follows its end, so these rows need their real height. */
const ROWS_LAID_OUT = 30;

interface Props {
  feed: RequestFeed;
  rows: readonly RequestRow[];
}

/** The requests, newest last. One row at a time can be expanded to show its bodies. */
export default function RequestRows({ feed, rows }: Props) {
  const open = useSignal<number | undefined>(undefined);
  const toggle = (row: number): void => {
    open.value = open.value === row ? undefined : row;
    if (open.value !== undefined) feed.askBody(row);
  };
  return (
    <ol>
      {rows.map((row, at) => (
        <li key={row.id} class={at < rows.length - ROWS_LAID_OUT ? 'is-earlier' : undefined}>
          <Line row={row} isOpen={row.id === open.value} toggle={toggle} />
          {row.id === open.value && <Details feed={feed} row={row} />}
        </li>
      ))}
    </ol>
  );
}

interface LineProps {
  row: RequestRow;
  isOpen: boolean;
  toggle: (row: number) => void;
}

/** Memoized, because most rows don't change when new ones arrive. */
function Line({ row, isOpen, toggle }: LineProps) {
  const { from, to } = row;
  const state = row.isFailure ? ' is-failure' : '';
  return useMemo(
    () => (
      <button
        type="button"
        class={`q-requests-row is-${row.protocol.toLowerCase()}${state}`}
        aria-expanded={isOpen}
        onClick={() => toggle(row.id)}
      >
        <time>{formatMoment(row.atUs)}</time>
        <span class="q-requests-ends">
          <End end={from} /> → <End end={to} isNear={to.machine === from.machine} />
          <span> {explainRow(row)}</span>
        </span>
        <span class="q-requests-state">{formatRowStatus(row)}</span>
        <span class="q-requests-took">{formatLatency(row.tookUs)}</span>
        <code>
          {row.verb} {row.path}
        </code>
      </button>
    ),
    [row, isOpen],
  );
}

/** One end of a request. `isNear` omits the host when both ends are on the same one. */
function End({ end: { machine, who }, isNear = false }: { end: RequestPeer; isNear?: boolean }) {
  return (
    <>
      {machine !== undefined && !isNear && <small>{machine}</small>} {who}
    </>
  );
}

function Details({ feed, row }: { feed: RequestFeed; row: RequestRow }) {
  const { body, row: answered } = feed.body.value ?? {};
  const [cause] = row.inputs;
  return (
    <div class="q-requests-details">
      <p>
        {formatPeer(row.from)} {explainRow(row)}. {row.note !== undefined && `Note: ${row.note}.`}
      </p>
      {cause !== undefined && (
        <p>
          Caused by <CodeText text={feed.nameOf(cause)} />.{' '}
          <button type="button" onClick={() => (feed.only.value = cause)}>
            Show only its requests
          </button>
        </p>
      )}
      <pre tabIndex={0}>{`${row.verb} ${row.path}`}</pre>
      {answered === row.id && body === undefined && <p>The body is no longer available.</p>}
      {body?.asked && <Body title="Request" text={body.asked} />}
      {body?.answered && <Body title="Response" text={body.answered} />}
    </div>
  );
}

function Body({ title, text }: { title: string; text: string }) {
  return (
    <>
      <strong>{title}</strong>
      <pre tabIndex={0}>{prettyOf(text)}</pre>
    </>
  );
}

/** Pretty-prints JSON, and returns any other text unchanged. */
function prettyOf(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text), null, 2);
  } catch {
    return text;
  }
}
