/* The steps that let the certificates expire, and recover from that. */
import { DAY } from '../../cluster/kernel/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { ranOnce, type Checklist, type Task } from '../kit/checklists/index.ts';
import { holds, optional } from '../kit/checklists/tasks.ts';
import { controlPlane, findLoss, withManifestHint } from '../kit/checks/checks.ts';
import type { Check, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  GET,
  kubectlOn,
  matches,
  ran,
  requested,
  visitedWorkers,
  wasRun,
} from '../kit/checks/programs.ts';
import { findExpired, PKI, readCertificates } from './pki.ts';

export const YEAR_DAYS = 366;
const RENEW = /kubeadm .*\brenew\b/;
/** The step of renew-by-hand.sh that breaks the certificate. */
const SIGN_BY_HAND = /openssl x509 .*-out \S*apiserver-etcd-client\.crt/;
const breaks = /^cp-\d\//;

export const isRenewed = (view: LabView): boolean => findExpired(view) === undefined;

const afterJump = (isMatch: (program: ProgramRun) => boolean): Task =>
  holds((view) => sinceJump(view).some(isMatch));
const requires: Check = ({ scene }) =>
  isNextYear(scene) ? undefined : 'The certificates haven’t expired yet.';

export const expire: Checklist = {
  tasks: [
    holds(({ scene }) => isNextYear(scene)),
    { check: checkLockedOut },
    afterJump((one) => one.code === 0 && visitedWorkers(one).length > 0),
  ],
};

export const renew: Checklist = {
  breaks,
  tasks: [
    {
      check: (view) =>
        requires(view) ?? (wasRun(view, RENEW) || isRenewed(view) ? findExpired(view) : ''),
    },
    optional(afterJump(({ output }) => output.includes('You must be logged in'))),
    afterJump((one) => ran(one, GET)),
  ],
};

export const restart: Checklist = {
  breaks,
  requires,
  tasks: [
    optional(afterJump((one) => requested(one, /^POST .*\/deployments/))),
    optional(
      afterJump((one) => ran(one, kubectlOn('get|describe', 'deploy(ments?)?|po|pods?|all|rs'))),
    ),
    {
      check: checkRestart,
      isWaiting: (scene) => findLoss(scene) !== undefined || isStopping(scene),
    },
  ],
};

export const yourTurn: Checklist = {
  breaks,
  tasks: [ranOnce((one) => ran(one, SIGN_BY_HAND)), { check: checkRepair }],
};

function isNextYear({ skippedUs = 0 }: Scene): boolean {
  return skippedUs >= (YEAR_DAYS - 1) * DAY;
}

function sinceJump({ programs }: LabView): ProgramRun[] {
  return programs.filter(({ scene }) => isNextYear(scene));
}

function isStopping(scene: Scene): boolean {
  return controlPlane(scene).some(({ pods }) =>
    pods.some(({ hasManifest, state }) => !hasManifest && state === 'running'),
  );
}

function checkLockedOut(view: LabView): string | undefined {
  const tried = sinceJump(view).filter((one) => matches(one, /kubectl /));
  if (isRenewed(view) && tried.every(({ code }) => code === 0)) {
    return 'The certificates were renewed, so they haven’t expired. Jump ahead again.';
  }
  return tried.length === 0 ? '' : undefined;
}

function checkRestart(view: LabView): string | undefined {
  const { programs, scene } = view;
  const renewal = programs.findIndex((one) => matches(one, RENEW) && isNextYear(one.scene));
  const before = programs[Math.max(0, renewal - 1)]?.scene;
  if (!isNextYear(scene) || before === undefined) return 'The certificates aren’t renewed yet.';
  // The next task breaks the control plane again, so accept any earlier moment when it worked.
  const wasDone = sinceJump(view).some((one) => findUnrestarted(one.scene, before) === undefined);
  return findExpired(view) ?? (wasDone ? undefined : findUnrestarted(scene, before));
}

function findUnrestarted(scene: Scene, before: Scene): string | undefined {
  for (const [at, { name, pods }] of controlPlane(scene).entries()) {
    const oldPids = new Set(controlPlane(before)[at]?.pods.map(({ pid }) => pid));
    const old = pods.find(({ pid }) => pid !== undefined && oldPids.has(pid));
    if (old) return `\`${old.name}\` on \`${name}\` hasn’t restarted since the renewal.`;
  }
  return findOutage(scene);
}

/** Returns a message if any part of the control plane is down. */
function findOutage(scene: Scene): string | undefined {
  const loss = findLoss(scene);
  if (loss !== undefined) return loss;
  const pods = controlPlane(scene).flatMap((node) => node.pods);
  const stopped = pods.find(({ state }) => state !== 'running');
  if (stopped)
    return withManifestHint(`One \`${stopped.name}\` isn’t running yet.`, scene, stopped.name);
  if (!pods.some(({ manager }) => manager?.isLeader))
    return 'No controller manager is leading yet.';
  return pods.some(({ scheduler }) => scheduler?.isLeader)
    ? undefined
    : 'No scheduler is leading yet.';
}

function checkRepair(view: LabView): string | undefined {
  const [clusterCa] = readCertificates(view, 'cp-2', `${PKI}/ca.crt`);
  const [client] = readCertificates(view, 'cp-2', `${PKI}/apiserver-etcd-client.crt`);
  const trusted = readCertificates(view, 'cp-2', `${PKI}/etcd/ca.crt`);
  const manifest = view.file?.('cp-2', manifestPath('etcd'));
  if (
    trusted.some(({ keyId }) => keyId === clusterCa?.keyId) ||
    manifest?.includes(`--trusted-ca-file=${PKI}/etcd/ca.crt`) === false
  ) {
    return 'You changed what etcd trusts, which could let any cluster user bypass RBAC. Undo that.';
  }
  const isFixed = trusted.some(({ keyId }) => keyId === client?.authorityKeyId);
  if (!isFixed) return 'A certificate on `cp-2` is still wrong.';
  const { pods } = controlPlane(view.scene).find(({ name }) => name === 'cp-2')!;
  return pods.some(({ apiserver }) => apiserver?.isReady)
    ? findOutage(view.scene)
    : 'etcd trusts the certificate now. The API server on `cp-2` needs a restart to load it.';
}
