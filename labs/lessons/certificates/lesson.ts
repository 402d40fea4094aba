/**
 * Certificates and trust: the reader issues a user certificate, adds a SAN, lets the control
 * plane's certificates expire and renews them. One worker is enough to show that it keeps serving.
 *
 * The checks read certificates from the nodes' disks (pki.ts), so they accept any way of issuing
 * them.
 */
import { stackedTopology, withFiles, withKubeadm } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import { lab } from './steps.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export const lesson: Lesson = {
  ...lab,
  seed: 'certificates-1',
  topology: withFiles(
    withKubeadm(stackedTopology(3, 1)),
    readFiles('csr.yaml', 'renew-by-hand.sh'),
  ),
};
