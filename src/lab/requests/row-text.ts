import type { RequestPeer, RequestRow } from '../../../labs/host/protocol/protocol.ts';
import { formatMoment } from '../../ui/format-clock.ts';
import { explainRow } from './row-explanation.ts';
import { plural } from '../../ui/plural.ts';

/** For example, `cp-1 kube-apiserver`. */
export function formatPeer({ machine, who }: RequestPeer): string {
  return machine === undefined ? who : `${machine} ${who}`;
}

/** Formats a duration as `2.9 ms` or `1.20 s`, or '' if there is none. */
export function formatLatency(tookUs: number | undefined): string {
  if (tookUs === undefined) return '';
  if (tookUs >= 1_000_000) return `${(tookUs / 1_000_000).toFixed(2)} s`;
  return `${(tookUs / 1_000).toFixed(tookUs < 100_000 ? 1 : 0)} ms`;
}

/** The response status, `pending`, or the message count of a stream that is still open. */
export function formatRowStatus({ pieces, status = '', tookUs }: RequestRow): string {
  const isOver = tookUs !== undefined || /^(closed|connection lost|ended by)/.test(status);
  if (pieces === undefined || isOver) return status || 'pending';
  return `open, ${plural(pieces, 'message')}`;
}

/** A row as one line of text, for searching and copying. */
export function formatRow(row: RequestRow): string {
  const { atUs, from, note, path, protocol, to, tookUs, verb } = row;
  const fields = [formatMoment(atUs), formatPeer(from), '→', formatPeer(to), protocol, verb, path];
  return [...fields, formatRowStatus(row), formatLatency(tookUs), note].filter(Boolean).join(' ');
}

/** Whether the row contains every word of the search text, in any order. */
export function matchesSearch(row: RequestRow, typed: string): boolean {
  const wanted = typed.toLowerCase().split(/\s+/).filter(Boolean);
  if (wanted.length === 0) return true;
  const text = `${formatRow(row)} ${explainRow(row)}`.toLowerCase();
  return wanted.every((word) => text.includes(word));
}
