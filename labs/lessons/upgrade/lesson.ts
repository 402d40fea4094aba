/**
 * The upgrade lab. The reader takes a prebuilt HA cluster from the previous Kubernetes version to
 * the latest, while a service on the workstation calls the shop and logs each result. The checks
 * read the versions from the API and the nodes' packages, and the failures from that log.
 */
import {
  stackedTopology,
  withFiles,
  withKubeadm,
  withSetup,
  withVersion,
} from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { DEPLOY_SHOP, shopFiles, START_TRAFFIC } from './shop.ts';
import { lab } from './steps.ts';

const cluster = withVersion(withKubeadm(stackedTopology(3, 2)), 'previous');

export const lesson: Lesson = {
  ...lab,
  seed: 'upgrade-1',
  writtenFor: 'v1.36.3',
  topology: withSetup(
    withFiles(cluster, shopFiles),
    'kubectl delete -f web.yaml --wait=false && rm web.yaml',
    DEPLOY_SHOP,
    START_TRAFFIC,
  ),
};
