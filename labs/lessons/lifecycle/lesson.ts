/**
 * The pod lifecycle lab: init containers, probes, crash loops and termination. Most of these states
 * are brief, and the reader replaces the pods that had them, so the checks also read the kubelet's
 * events, which outlive a pod.
 */
import { stackedTopology, withFiles, withCoreDns } from '../../topology/spec.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export const lesson: Lesson = {
  ...lab,
  seed: 'lifecycle-1',
  topology: withFiles(
    withCoreDns(stackedTopology(1, 2)),
    readFiles('shop.yaml', 'catalog.yaml', 'db.yaml', 'db-startup.yaml', 'report.yaml'),
  ),
};
