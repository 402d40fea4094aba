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
  withCoreDns,
  withSetup,
  zonedTopology,
} from './former-names.ts';
export type { TeamTopology as TopologySpec } from './former-names.ts';
export type { Scene, MachineSnapshot, ObjectSnapshot } from '../../../observers/scene-shape.ts';
export {
  answering,
  cut,
  fileExists,
  fileContains,
  frozen,
  jumped,
  keyExists,
  leads,
  off,
  ensure,
  manifestMoved,
  stopped,
} from '../starts/starts.ts';
export type { Start } from '../starts/starts.ts';
export { countServing, findLoss, findObject, podsNamed } from '../checks/checks.ts';
export { findRuns } from '../checks/programs.ts';
export { hasRun, succeeded } from '../checks/typed-lines.ts';
export type { CommandRecord, ProgramRun } from '../definition/lesson.ts';
export type { TeamCheck as Check, TeamView as LabView } from './former-names.ts';
export type { TeamLesson as Lesson } from './team.ts';
export type { TeamLessonText as LessonText } from '../definition/steps.ts';

// Earlier names of the exports above. Team folders may still import them.
export { withCoreDns as withNames, withSetup as withPast } from './former-names.ts';
export type {
  MachineSnapshot as SeenMachine,
  ObjectSnapshot as SeenObject,
} from '../../../observers/scene-shape.ts';
export {
  ensure as seen,
  fileContains as fileSays,
  manifestMoved as shelved,
} from '../starts/starts.ts';
export { succeeded as worked } from '../checks/typed-lines.ts';
export type { TeamLessonText as LessonWords } from '../definition/steps.ts';
