/* The files that the reader starts with: the skeleton, its test pods and the solutions. */
import { fileReader } from '../kit/loading/file-reader.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export const exerciseFiles = readFiles(
  'kube.ts',
  'scheduler-tests/batch.yaml',
  'scheduler-tests/bind.yaml',
  'scheduler-tests/binding.json',
  'scheduler-tests/filter.yaml',
  'scheduler-tests/hello.yaml',
  'scheduler-tests/score.yaml',
  'scheduler.ts',
  'solutions/kube.ts',
  'solutions/scheduler-bind.ts',
  'solutions/scheduler-filter.ts',
  'solutions/scheduler-score.ts',
  'solutions/scheduler.ts',
);
