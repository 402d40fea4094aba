import type { ViewName } from '../../../labs/lessons/kit/definition/steps.ts';
import type { Size } from '../../../src/diagram/shapes/geometry.ts';

export const VIEWS: readonly ViewName[] = ['architecture', 'workloads', 'network'];

/** The space available for the diagram in each window size, in CSS pixels. */
export const SIZES = {
  '1366×641': { width: 784, height: 312 },
  '1366×768': { width: 784, height: 312 },
  '1920×1080': { width: 1_060, height: 430 },
  'wiki embed': { width: 580, height: 268 },
  'small laptop': { width: 500, height: 296 },
  'wide figure': { width: 660, height: 330 },
  'medium figure': { width: 490, height: 400 },
  'narrow figure': { width: 340, height: 480 },
  '390×844': { width: 362, height: 640 },
  '320×568': { width: 284, height: 380 },
} satisfies Record<string, Size>;

/** Those, and the room that's left where a drawing is enlarged. */
export const STEP_SIZES = {
  ...SIZES,
  'focus at 1366×768': { width: 695, height: 276 },
  projector: { width: 824, height: 280 },
} satisfies Record<string, Size>;
