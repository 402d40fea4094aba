/** The worker for etcd-only labs. */
import { etcdLabs as labs } from '../../lessons/about-etcd.ts';
import * as etcdctl from '../../shell/etcdctl/index.ts';
import { toolbox } from '../../shell/programs.ts';
import { profile } from '../../topology/profiles/etcd-profile.ts';
import { shellModules } from '../modules/shell.ts';
import { serveInWorker } from './worker.ts';

serveInWorker({
  labs,
  // The first command in these labs is nearly always etcdctl, so it's in the first download.
  modules: { ...shellModules, etcdctl: () => Promise.resolve(etcdctl) },
  profile: () => Promise.resolve(profile),
  toolbox: () => Promise.resolve(toolbox),
});
