/**
 * Everything that a lab needs to declare its steps. A task has its id, text, hints, solution and
 * check side by side, and most checks are one of the kinds in kinds/, each of which names its
 * target. README.md has an example, and the rules for a fair task.
 */
export {
  between,
  exactly,
  hasQuorum,
  none,
  requests,
  some,
} from '../../../observers/account/facts.ts';
export { shown, solutionOf, typed } from '../checklists/steps.ts';
export { formatNames, miss, otherTarget, shownBy, waiting } from './check.ts';
export type { Miss, RunCheck, Since, StateCheck, TaskCheck, Verdict } from './check.ts';
export * from './common-tasks.ts';
export { declareLab, type Step, type Task } from './declare.ts';
export { anyAnswer, anyWrite, apiFails, explainFailure, sent } from './kinds/api-requests.ts';
export * from './kinds/conditions.ts';
export * as facts from './kinds/facts.ts';
export { component, leads, partition, power, reconnected } from './kinds/hosts.ts';
export { secondsDown, statusOf, type Choice, type Hosts } from './kinds/hosts.ts';
export { look, type Fact } from './kinds/looks.ts';
export { deployment, exists, gone, pod, replicas, service } from './kinds/objects.ts';
export { inPod, replaced, type PodCommand } from './kinds/pods.ts';
export { output, ran } from './kinds/programs.ts';
export { request, toHost, toNodePort, toPod, toService, toUrl } from './kinds/requests.ts';
