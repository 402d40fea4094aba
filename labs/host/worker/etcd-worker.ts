/** The worker for etcd-only labs. */
import type { OnDemandModules } from '../../cluster/kernel/index.ts';
import type { Lesson } from '../../lessons/kit/definition/lesson.ts';
import { playgrounds } from '../../lessons/playground/lesson.ts';
import { teamLessons } from '../../lessons/kit/teams/team.ts';
import { etcdctl, etcdctlCompletions, etcdctlPrograms } from '../../shell/etcdctl/index.ts';
import { toolbox } from '../../shell/programs.ts';
import { profile } from '../../topology/profiles/etcd-profile.ts';
import { shellModules } from '../modules/shell.ts';
import { serveInWorker } from './worker.ts';

const lessons = import.meta.glob<Lesson>('../../lessons/*/etcd-worker.ts', {
  eager: true,
  import: 'lesson',
});

/** With `import *`, the engine would import a helper from a file of the bundler's own. */
const etcdctlModule: OnDemandModules['etcdctl'] = { etcdctl, etcdctlCompletions, etcdctlPrograms };

serveInWorker({
  labs: [...Object.values(lessons), ...playgrounds, ...teamLessons].filter(
    ({ topology }) => topology.profile === 'etcd',
  ),
  // The first command in these labs is nearly always etcdctl, so it's in the first download.
  modules: { ...shellModules, etcdctl: () => Promise.resolve(etcdctlModule) },
  profile: () => Promise.resolve(profile),
  toolbox: () => Promise.resolve(toolbox),
});
