/*
 * The public API for a team's own labs, imported as `#course/lab`. These names must never change,
 * so that a team's folder works with every later release.
 */
export {
  etcdTopology,
  externalTopology,
  stackedTopology,
  virtualTopology,
  withFiles,
  withNames,
  withPast,
  zonedTopology,
} from './former-names.ts';
export type { TeamTopology as TopologySpec } from './former-names.ts';
export type { Scene, SeenMachine, SeenObject } from '../topology/scene-shape.ts';
export {
  answering,
  cut,
  fileExists,
  fileSays,
  frozen,
  jumped,
  keyExists,
  leads,
  off,
  seen,
  shelved,
  stopped,
} from './starts.ts';
export type { Start } from './starts.ts';
export { countServing, findLoss, findObject, hasRun, podsNamed, worked } from './checks.ts';
export type { Check, CommandRecord, LabView } from './lesson.ts';
export type { TeamLesson as Lesson } from './team.ts';
export type { TeamWords as LessonWords } from './words.ts';
