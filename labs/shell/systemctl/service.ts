import { exitStatus, wait, type Program } from '../../cluster/kernel/index.ts';
import { spawnChild } from '../procps/spawn-child.ts';

const USAGE =
  'Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]\n';

/**
 * `service NAME COMMAND`: the legacy form of `systemctl COMMAND NAME`.
 *
 * Source: Debian's init-system-helpers, which also delegates to systemctl
 */
export const service: Program = function* (process, [, name, command], env) {
  if (name === '--status-all') {
    yield* process.warn('service: --status-all is not part of this lab; use systemctl\n');
    return 1;
  }
  if (name === undefined || name.startsWith('-') || command === undefined) {
    yield* process.warn(USAGE);
    return 1;
  }
  const action = command === '--full-restart' ? 'restart' : command;
  const child = spawnChild(process, ['systemctl', action, `${name}.service`], env);
  if ('why' in child) {
    yield* process.warn(`service: systemctl: ${child.why}\n`);
    return child.code;
  }
  process.hold({ release: () => child.signal('SIGTERM') });
  return exitStatus(yield* wait(child.exited));
};
