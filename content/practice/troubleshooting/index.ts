import { apiServerProblems } from './api-server.ts';
import { etcdProblems } from './etcd.ts';
import { nodeProblems } from './nodes.ts';
import { podProblems } from './pods.ts';
import type { Problem } from './problem.ts';
import { schedulingProblems } from './scheduling.ts';
import { serviceProblems } from './services.ts';
import { webhookProblems } from './webhooks.ts';

/** Every entry of /reference/troubleshooting/, in page order. */
export const problems: readonly Problem[] = [
  ...podProblems,
  ...schedulingProblems,
  ...nodeProblems,
  ...serviceProblems,
  ...apiServerProblems,
  ...webhookProblems,
  ...etcdProblems,
];
