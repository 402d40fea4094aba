/* The runs behind the Inside figures on the components' reference pages. */
import { runPreloaded } from '../cluster/kernel/index.ts';
import { tellStory } from '../observers/inside/index.ts';
import type { InsideView, Story } from '../observers/inside/inside-shape.ts';
import type { StateReader } from '../observers/state/index.ts';
import type { Action } from '../topology/action.ts';
import { playTask } from './player/play-task.ts';
import type { Session } from './session.ts';

export const EXAMPLE_LAB = 'playground/stacked-3-3';

function runWith(name: string, container: object): string {
  const containers = [{ name, image: 'nginx', ...container }];
  const overrides = JSON.stringify({ spec: { containers } });
  return `kubectl run ${name} --image=nginx --overrides='${overrides}'`;
}

const requesting = (cpu: string): object => ({ resources: { requests: { cpu } } });
const livenessProbe = { exec: { command: ['test', '!', '-f', '/stuck'] }, periodSeconds: 5 };

/** Played in order, in one cluster. */
const examples: readonly (readonly [InsideView, ...Action[]])[] = [
  ['controllers', 'kubectl create deployment shop --image=nginx --replicas=2', 'sleep 5'],
  [
    'rules',
    'kubectl create service nodeport shop --tcp=80 --node-port=30080',
    'sleep 20',
    'curl worker-1:30080',
  ],
  [
    'scheduler',
    runWith('large', requesting('1500m')),
    runWith('small', requesting('400m')),
    'sleep 2',
    runWith('medium', requesting('1')),
    'sleep 2',
  ],
  [
    'kubelet',
    runWith('app', { livenessProbe }),
    'sleep 30',
    'kubectl exec app -- touch /stuck',
    'sleep 30',
  ],
  [
    'etcd',
    { kind: 'stop', machine: 'cp-3', unit: 'etcd' },
    'sleep 30',
    'kubectl scale deployment shop --replicas=3',
    'sleep 1',
  ],
];

export function playExamples(session: Session, readState: StateReader): Map<string, Story> {
  const stories = new Map<string, Story>();
  for (const [view, ...actions] of examples) {
    runPreloaded(playTask(session, actions, { hidesWaits: true }));
    stories.set(view, tellStory(session.cluster.kernel, readState(), { view }));
  }
  return stories;
}
