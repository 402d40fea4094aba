import {
  after,
  DatagramSocket,
  SECOND,
  select,
  type Process,
  type Random,
  type Task,
} from '../../kernel/index.ts';
import {
  DNS_PORT,
  DNS_QUERY,
  type DnsQuery,
  type DnsQuestion,
  type DnsResponse,
} from './dns-message.ts';

export type QueryError = 'ECONNREFUSED' | 'ETIMEDOUT';

export interface DnsQueryOptions {
  readonly port?: number;
  /** In seconds. */
  readonly timeout: number;
  /** The generator for query IDs. Defaults to `process.random`. */
  readonly random?: Random;
}

/**
 * Sends several queries to one server in parallel, without retries. Returns the responses in the
 * order of the questions.
 */
export function* queryServer(
  process: Process,
  address: string,
  questions: readonly DnsQuestion[],
  { port = DNS_PORT, timeout, random = process.random }: DnsQueryOptions,
): Task<readonly DnsResponse[] | QueryError> {
  const socket = DatagramSocket.open(process);
  if (typeof socket === 'string') return 'ECONNREFUSED';
  const first = random.int(0, 65_536 - questions.length);
  const answers = new Map<number, DnsResponse>();
  for (const [at, question] of questions.entries()) {
    const query: DnsQuery = { id: first + at, question };
    socket.send({ address, port }, { kind: DNS_QUERY, body: query });
  }
  const late = process.nowUs + timeout * SECOND;
  let error: QueryError | undefined;
  while (answers.size < questions.length && error === undefined) {
    const datagram = socket.poll();
    if (datagram === undefined) {
      const left = after(Math.max(0, late - process.nowUs));
      const next = yield* select({ readable: socket.readable, left });
      if (next.which === 'left') error = 'ETIMEDOUT';
    } else if (datagram.message === undefined) {
      error = 'ECONNREFUSED';
    } else {
      const answer = datagram.message.body as DnsResponse;
      // Check the query ID, to ignore a late reply meant for an earlier socket on the same port.
      const isOurs = answer.id >= first && answer.id < first + questions.length;
      if (datagram.from.address === address && isOurs) answers.set(answer.id, answer);
    }
  }
  socket.close();
  return error ?? questions.map((_, at) => answers.get(first + at)!);
}
