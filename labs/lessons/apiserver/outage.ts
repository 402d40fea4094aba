/* The steps that stop the API server, crash a container without it, and start it again. */
import type { Checklist } from '../kit/checklists/index.ts';
import {
  afterFailure,
  isDown,
  run,
  see,
  startApiServer,
  stop,
  whileDown,
} from '../kit/checklists/tasks.ts';
import { kubectlOn, visitedWorkers } from '../kit/checks/programs.ts';

const API_SERVER = 'kube-apiserver';

export const shut: Checklist = {
  breaks: /kube-apiserver/,
  tasks: [
    stop(API_SERVER),
    run(/crictl .*\b(stop|stopp|rm|rmp)\b/, whileDown(API_SERVER)),
    {
      ...see(
        (one) => visitedWorkers(one).some(({ name }) => name === 'worker-1'),
        ({ code }) => code === 0,
        'Nothing is listening yet. Give it a few more seconds, and try again.',
      ),
      findMissing: whileDown(API_SERVER),
    },
  ],
};

export const open: Checklist = {
  breaks: /kube-apiserver/,
  ...afterFailure((scene) => isDown(scene, API_SERVER), 'the API server stopped'),
  tasks: [startApiServer, run(kubectlOn('get|describe', 'cm|configmaps?'))],
};
