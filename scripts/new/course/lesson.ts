/*
 * A node whose kubelet stops sending heartbeats. The reader stops the kubelet, sees the node become
 * `NotReady`, and recovers it. The checks read the Node object, so they accept any way of getting
 * there. Replace this overview with what your lab teaches and what it leaves out.
 */
import { checklists, ranOnce, setUp } from '../../../labs/lessons/kit/checklists/index.ts';
import { findObject } from '../../../labs/lessons/kit/checks/checks.ts';
import { fileReader } from '../../../labs/lessons/kit/loading/file-reader.ts';
import type { LabView, Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { anyOrder } from '../../../labs/lessons/kit/definition/needs.ts';
import { GET_NODES, ran } from '../../../labs/lessons/kit/checks/programs.ts';
import { stopped } from '../../../labs/lessons/kit/starts/starts.ts';
import type { Scene } from '../../../labs/observers/scene-shape.ts';
import { stackedTopology, withFiles } from '../../../labs/topology/spec.ts';
import { words } from './steps.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export const lesson: Lesson = {
  words,
  seed: '%NAME%',
  topology: withFiles(stackedTopology(1, 2), readFiles('hello.yaml')),
  // One check for each task in steps.ts. An empty message lets the task speak for itself.
  ...checklists(words, {
    stop: {
      breaks: /worker-1/,
      tasks: [
        { check: (view) => (findObject(view, '/registry/pods/default/hello') ? undefined : '') },
        setUp(({ scene }) => (isKubeletStopped(scene) ? undefined : '')),
        {
          ...ranOnce((program) => ran(program, GET_NODES) && program.output.includes('NotReady')),
          isWaiting: (_, view) => isReady(view),
        },
      ],
    },
    'your-turn': { breaks: /worker-1/, tasks: [{ check: checkRecovered }] },
  }),
  needs: anyOrder(words, { 'your-turn': ['stop'] }),
  starts: { 'your-turn': [stopped('worker-1', 'kubelet')] },
};

function checkRecovered(view: LabView): string | undefined {
  if (isKubeletStopped(view.scene)) return 'Nothing on `worker-1` is sending heartbeats.';
  if (!view.programs.some(({ scene }) => isKubeletStopped(scene))) return 'Stop the kubelet first.';
  return isReady(view) ? undefined : 'The kubelet is running. Wait until the node is `Ready`.';
}

function isKubeletStopped({ machines }: Scene): boolean {
  const worker = machines.find(({ name }) => name === 'worker-1');
  return worker?.units.find(({ name }) => name === 'kubelet')?.stoppedUs !== undefined;
}

function isReady(view: LabView): boolean {
  const node = findObject(view, '/registry/minions/worker-1');
  const conditions = (node?.status?.['conditions'] ?? []) as { type: string; status: string }[];
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}
