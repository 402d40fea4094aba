/* Checks on pods: that they were replaced, and what a command did inside one. */
import { parseTimestamp, type Pod } from '../../../../cluster/api/index.ts';
import { listObjects, wallSecondsOf } from '../../checks/api-objects.ts';
import { matches } from '../../checks/programs.ts';
import type { LabView, ProgramRun } from '../../definition/lesson.ts';
import { miss, otherTarget, waiting } from '../check.ts';
import type { Miss, RunCheck, StateCheck, Verdict } from '../check.ts';
import { apiCallsOf, describeTarget, findObjects, isNamed, parseTarget } from './object-target.ts';
import { findOtherWrite } from './objects.ts';

/** All of these pods are newer than the previous task, whether deleted, evicted or rolled out. */
export function replaced(pods: string): StateCheck {
  const target = parseTarget(pods);
  return {
    target: { kind: 'object', object: pods },
    what: `${describeTarget(target)} replaced`,
    judge(view, since) {
      const all = findObjects(view, target) as unknown as Pod[];
      const live = all.filter(({ metadata }) => !metadata.deletionTimestamp);
      const start = Math.floor(wallSecondsOf(since.before));
      const old = live.filter(
        ({ metadata }) => parseTimestamp(metadata.creationTimestamp)! < start,
      );
      if (live.length === 0) return waiting();
      if (old.length === 0) return 'done';
      if (old.length === all.length) return findOtherWrite(target, since);
      const templates = new Set(live.map(({ metadata }) => metadata.labels?.['pod-template-hash']));
      if (templates.size > 1) return waiting('The rollout hasn’t replaced every pod yet.');
      return miss(`\`${old[0]!.metadata.name}\` is still there. Replace all of them.`);
    },
  };
}

/** A command that ran in a pod, through `kubectl exec` or from a shell inside it. */
export interface PodCommand {
  readonly pod: string;
  readonly namespace: string;
  /** Without the `kubectl exec` in front. */
  readonly command: string;
  readonly program: ProgramRun;
}

export interface InPod {
  /** Matches the start of every command that counts as an attempt. */
  readonly by: RegExp;
  /** Completes “That doesn’t …”, for a reader who ran something else in the pod. */
  readonly what: string;
  readonly judge: (run: PodCommand, view: LabView) => Verdict;
  readonly isReadOnly?: boolean;
}

const SHELL = /^(\/bin\/)?(ba|a)?sh$/;

/** The reader ran a command in one of these pods. The lab sees only its text, output and code. */
export function inPod(pods: string, { by, isReadOnly = false, judge, what }: InPod): RunCheck {
  const target = parseTarget(pods);
  const there = describeTarget(target);
  const inScript = new RegExp(`(^|[\\s;&|(/])(${by.source})`, by.flags);
  return {
    isReadOnly,
    judgeRun(program, view) {
      const run = findPodCommand(program, view);
      if (run === undefined) {
        if (!matches(program, by)) return undefined;
        return miss(
          `That ran on \`${program.machine}\`. Run it in ${there}, with \`kubectl exec\`.`,
        );
      }
      if (!inScript.test(run.command)) {
        return program.isInPod || SHELL.test(run.command)
          ? undefined
          : miss(`That doesn’t ${what}.`);
      }
      const verdict = explainFailedExec(program) ?? judge(run, view);
      if (run.namespace === target.namespace && isNamed(target, run.pod)) return verdict;
      if (run.pod === '') return verdict === 'done' ? undefined : verdict;
      const blame = verdict === 'done' || verdict?.isOtherTarget ? otherTarget : miss;
      return blame(`That was \`${run.pod}\`. Run it in ${there}.`);
    },
  };
}

function findPodCommand(program: ProgramRun, view: LabView): PodCommand | undefined {
  const { command, isInPod, podAddress } = program;
  if (isInPod) {
    const { name = '', namespace = '' } =
      listObjects<Pod>(view, '/registry/pods/').find(({ status }) => status?.podIP === podAddress)
        ?.metadata ?? {};
    return { pod: name, namespace, command, program };
  }
  if (!matches(program, /kubectl exec /)) return undefined;
  // The request names the pod even if the reader named its Deployment.
  const { name = '', namespace = '' } =
    apiCallsOf(program).findLast((call) => call.resource === 'pods' && call.name) ?? {};
  return { pod: name, namespace, command: / -- (.*)/s.exec(command)?.[1] ?? command, program };
}

function explainFailedExec({ code, output }: ProgramRun): Miss | undefined {
  if (code === 0) return undefined;
  if (/executable file not found|: (command )?not found/.test(output)) {
    return miss('The pod’s image doesn’t have that program.');
  }
  if (/container not found|does not have a host assigned/.test(output)) {
    return waiting('The pod’s container isn’t running yet.');
  }
  return /^(Error from server|error: |The connection to|Unable to connect)/m.test(output)
    ? miss('`kubectl exec` failed before it could run that. Read the error.')
    : undefined;
}
