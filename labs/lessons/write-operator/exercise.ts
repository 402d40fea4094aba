/* The files that the reader starts with: the skeleton, the CRD, the drill and the solutions. */
import { fileReader } from '../kit/loading/file-reader.ts';
import { readClient } from '../write-scheduler/kube-client.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export const exerciseFiles = {
  ...readFiles('drill.sh', 'event-operator.ts'),
  ...readClient('kube.ts'),
  ...readFiles('operator.ts', 'queue.ts'),
  ...readClient('solutions/kube.ts'),
  ...readFiles(
    'solutions/operator-create.ts',
    'solutions/operator-own.ts',
    'solutions/operator-service.ts',
    'solutions/operator-status.ts',
    'solutions/operator.ts',
    'solutions/queue.ts',
    'solutions/website.ts',
    'website-crd.yaml',
    'website.ts',
    'website.yaml',
  ),
};
