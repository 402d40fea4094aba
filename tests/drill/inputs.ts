// Builds manifests, and reads them as a drill does.
import { expect } from 'vitest';
import { DEFAULT_DESIGN, spread, type Design } from '../../labs/designer/design.ts';
import type { Unjudged, Workloads } from '../../labs/designer/workloads.ts';
import { readManifests } from '../../labs/drill/manifests/index.ts';
import { findDoubts } from '../../labs/drill/placement-doubts.ts';
import { isAllowed } from '../../labs/drill/command/options.ts';

export const HOST = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';
const sixWorkers = spread({ ...DEFAULT_DESIGN, workers: 6 }, 3);
export const containers: object[] = [{ name: 'app', image: 'app' }];
export const labelSelector: object = { matchLabels: { app: 'web' } };

export function object(
  apiVersion: string,
  kind: string,
  name: string,
  rest = {},
  metadata = {},
): object {
  return { apiVersion, kind, metadata: { name, ...metadata }, ...rest };
}

export function app(pod = {}, spec = {}, name = 'web'): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers, ...pod } };
  return object('apps/v1', 'StatefulSet', name, {
    spec: { replicas: 2, selector: { matchLabels: labels }, template, ...spec },
  });
}

/** @param allowed the command's `--allow-unjudged`. Without it, this reads as the page does. */
export function read(objects: readonly object[], allowed?: readonly string[]): Workloads {
  const bytes = new TextEncoder().encode(JSON.stringify(objects));
  const reply = readManifests(
    { files: [{ name: 'a', bytes }] },
    allowed && ((what) => isAllowed(what, allowed)),
  );
  if ('error' in reply) throw new Error(reply.error);
  return reply.workloads;
}

export function gapsOf(objects: readonly object[], design: Design = sixWorkers): Unjudged[] {
  const workloads = read(objects);
  // It still runs, to take up room.
  expect(workloads.names.map(({ name }) => name)).toContain('web');
  return [...workloads.unjudged, ...findDoubts(design, workloads)];
}
