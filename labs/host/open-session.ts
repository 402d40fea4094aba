import './modules/preload.ts';
import { runPreloaded } from '../cluster/kernel/index.ts';
import { Controls } from './server/controls.ts';
import { parts } from './parts.ts';
import { startMigration } from './records/start-migration.ts';
import { Session, type SessionOptions } from './session.ts';

/** Opens and boots a lab with its clock stopped. For Node, where every module is preloaded. */
export async function openSession(
  options: Omit<SessionOptions, 'profile'>,
  beforeSetup?: (session: Session) => void,
): Promise<Session> {
  const { profile: name } = options.lesson.topology;
  const profile = await parts.profile(name);
  const migrating = await startMigration(options.lesson, options.seed, parts);
  const session = new Session({ ...options, ...migrating, profile });
  runPreloaded(session.boot());
  beforeSetup?.(session);
  runPreloaded(session.complete(await parts.toolbox(name), Controls));
  return session;
}
