import type { Task } from '../../kernel/index.ts';
import type { EtcdServer } from '../server.ts';

/**
 * Exits after a WAL write error, because the member can't safely acknowledge anything more.
 *
 * Real etcd preallocates 64 MB of WAL, so a full disk may fail in the database first, with `failed
 * to commit tx`.
 *
 * @see etcd server/etcdserver/raft.go `start`
 */
export function failDisk(server: EtcdServer, error: string): void {
  const { log, process, storage } = server;
  const why = error === 'ENOSPC' ? 'no space left on device' : 'input/output error';
  log.line('fatal', 'etcdserver/raft.go:266', 'failed to save Raft hard state and entries', {
    error: `write ${storage.walPath}: ${why}`,
  });
  process.go(die(server));
}

function* die({ log, process }: EtcdServer): Task<void> {
  yield* log.flush();
  process.end({ code: 1 });
}
