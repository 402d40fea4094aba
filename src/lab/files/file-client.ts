import type { FileResult, ReadRequest, SaveRequest } from '../../../labs/host/protocol/files.ts';
import type { LabSession } from '../session/lab-session.ts';

export type FileClient = (request: ReadRequest | SaveRequest) => Promise<FileResult>;

/** Requests need a timeout because they're lost if the lab restarts or moves to another host. */
const TIMEOUT_MS = 20_000;

const clients = new WeakMap<LabSession, FileClient>();

/** Returns the lab's shared client. There must be only one, since it numbers the requests. */
export function fileClientOf(session: LabSession): FileClient {
  if (!clients.has(session)) clients.set(session, createFileClient(session));
  return clients.get(session)!;
}

function createFileClient(session: LabSession): FileClient {
  const pending = new Map<number, (result: FileResult) => void>();
  const settle = (id: number, result: FileResult): void => {
    pending.get(id)?.(result);
    pending.delete(id);
  };
  session.onFile = ({ id, result }) => settle(id, result);
  let nextId = 0;
  return (request) =>
    new Promise((resolve) => {
      const giveUp = (): void => resolve({ kind: 'no-reply' });
      const send = (): void => {
        const id = nextId++;
        pending.set(id, resolve);
        setTimeout(() => settle(id, { kind: 'no-reply' }), TIMEOUT_MS);
        session.ask({ ...request, id });
      };
      // Hold saves until the lab is ready. During a rewind, they would go to a lab that is then
      // discarded.
      if (request.type === 'save-file') session.whenReady(send, giveUp);
      else if (session.failure.peek() === undefined) send();
      else giveUp();
    });
}
