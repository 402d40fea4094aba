/*
 * The public API for a team's own labs, imported as `#course/lab`. Change a name only where teams
 * gain from it, and give the upgrade step in the changelog.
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
} from '../../../topology/spec.ts';
export type { TopologySpec } from '../../../topology/spec.ts';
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
export type { Check, CommandRecord, LabView, ProgramRun } from '../definition/lesson.ts';
export type { TeamLesson as Lesson } from './team.ts';
export type { TeamLessonText as LessonText } from '../definition/steps.ts';
