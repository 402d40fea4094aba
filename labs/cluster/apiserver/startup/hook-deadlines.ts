/*
 * A post-start hook that fails is fatal, so an API server that reaches etcd but can't use it exits.
 *
 * Without a quorum, every read hangs. The hook for the default roles checks its 30 seconds only
 * between attempts, so the repair of Service addresses gives up first.
 *
 * Source: apiserver server/hooks.go `runPostStartHook`; pkg/registry/core/rest/storage_core.go;
 *         pkg/registry/rbac/rest/storage_rbac.go `EnsureRBACPolicy`
 */
import { MINUTE, SECOND, sleep, type Process, type Task } from '../../kernel/index.ts';
import type { Klog } from '../../logging/klog.ts';
import type { ApiServer } from '../server.ts';

const REPAIR_TIMEOUT_US = MINUTE;
const ROLES_TIMEOUT_US = 30 * SECOND;
const POLL_US = SECOND;
/** The exit status of `klog.Fatalf`. */
const FATAL_CODE = 255;

/** Ends the process if a hook doesn't finish in time. Start it once the server is listening. */
export function* exitIfHookFails(server: ApiServer, log: Klog): Task<void> {
  const failure = yield* awaitHooks(server);
  if (failure === undefined) return;
  log.plain('F', 'hooks.go:203', `PostStartHook ${failure}`);
  yield* log.flush();
  server.process.end({ code: FATAL_CODE });
}

function* awaitHooks(server: ApiServer): Task<string | undefined> {
  const { process } = server;
  if (!(yield* holdsWithin(process, REPAIR_TIMEOUT_US, () => server.hasReadStorage))) {
    return '"start-service-ip-repair-controllers" failed: unable to perform initial IP and Port allocation check';
  }
  if (!(yield* holdsWithin(process, ROLES_TIMEOUT_US, () => server.areRolesMade))) {
    return '"rbac/bootstrap-roles" failed: unable to initialize roles: timed out waiting for the condition';
  }
  return undefined;
}

function* holdsWithin(process: Process, timeoutUs: number, holds: () => boolean): Task<boolean> {
  const endUs = process.nowUs + timeoutUs;
  while (!holds() && process.nowUs < endUs) yield* sleep(POLL_US);
  return holds();
}
