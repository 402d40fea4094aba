/**
 * The Deployment lab. The reader stops the scheduler, the controller manager and the API server in
 * turn, then restores them, and applies a manifest. Each outage stops a new pod at another point on
 * its way from a Deployment to a running container.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'wish-1', topology: stackedTopology(1, 2) };
