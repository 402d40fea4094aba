/* The step in which the reader edits a Deployment's manifest, applies it and reads its status. */
import { setUp, type Checklist } from '../kit/checklists/index.ts';
import { holds, see } from '../kit/checklists/tasks.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

const readManifest = (view: LabView): string => view.file?.('workstation', '/root/blog.yaml') ?? '';

export const manifest: Checklist = {
  tasks: [
    setUp((view) => (readManifest(view).includes('Deployment') ? undefined : '')),
    setUp((view) => (/^ +replicas: *2\b/m.test(readManifest(view)) ? undefined : '')),
    holds((view) => desiredReplicas(view, 'blog') === 2),
    see(
      /kubectl get .*(\bblog\b|--output=)/,
      /name"?: "?blog\b.*readyReplicas"?: 2/s,
      'Ask for `deployment blog` with `-o yaml`, once both pods are running.',
    ),
  ],
};
