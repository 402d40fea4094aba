import type { ProgramRun } from '../definition/lesson.ts';
import { GET_PODS, kubectlOn, ran } from './programs.ts';

const DESCRIBE = kubectlOn('describe', 'po|pods?|no|nodes?');
/** Formats and selectors that include a pod's node, even if it has none yet. */
const WITH_NODES = /--output=(wide|yaml|json)\b|\bnodeName\b/;

/** Whether the program showed the reader which nodes pods run on. */
export function showedPodNodes(program: ProgramRun): boolean {
  const hasNodes = WITH_NODES.test(program.command) || /\bworker-\d/.test(program.output);
  return (ran(program, GET_PODS) && hasNodes) || ran(program, DESCRIBE);
}
