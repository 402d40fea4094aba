// Every sample replays on today's engine, in CI or else in each deep run. These lists choose the
// few that get the costlier checks in CI. In the deep set, each sample that it draws gets them.
import { askedFor } from '../../depth.ts';
import { findSamples, readJson, type Sample } from './sample-files.ts';

export const sampleFiles = findSamples();

/** These run in `npm test`, the others in `npm run test:full`. */
export const quickSamples = ['49e033c/quorum', 'd78f7ba/quorum', 'fc912e0/quorum'];

/**
 * These run their frozen build, where the others read its stored output: each build with and
 * without Kubernetes, and one lab that needs the npm packages that the builds borrow.
 */
export const frozenSamples = [
  '49e033c/quorum',
  '9da4934/service-ip',
  'd78f7ba/quorum',
  'b6f1e498/own-scheduler',
];

/** The disturbed engines for each sample. Between them, they cover each kind of copied value. */
export const disturbedSamples: Readonly<Record<string, readonly string[]>> = {
  '49e033c/lease-holders': ['b'],
  '49e033c/quorum': ['a'],
  '49e033c/wish': ['a'],
  'aca8c186/quorum': ['a'],
  'b6f1e498/container-ids': ['a'],
  'b6f1e498/kubeadm-later-token-and-csr': ['a'],
};

export const fullSetSamples = [...sampleFiles.keys()].filter(
  (name) => !quickSamples.includes(name),
);

const labOf = (name: string): string => readJson<Sample>(sampleFiles.get(name)!).lesson;
const commitOf = (name: string): string => name.split('/')[0]!;
const firstOfEach = (keyOf: (name: string) => string): string[] =>
  [...Map.groupBy(sampleFiles.keys(), keyOf).values()].map(([first]) => first!);
const inCi = [
  ...firstOfEach(labOf),
  ...firstOfEach(commitOf),
  ...frozenSamples,
  ...Object.keys(disturbedSamples),
];

/** CI replays a sample of every lab, and one from every commit that has any. */
export const isInCi = (name: string): boolean =>
  inCi.includes(name) || askedFor.includes(labOf(name));
