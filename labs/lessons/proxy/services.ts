/* The steps that create Services, and look for their addresses on a node. */
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, deployed, exists, needsObject, optional } from '../kit/checklists/tasks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { HTTP_CLIENT, kubectlOn, matches, ran } from '../kit/checks/programs.ts';
import { visitOf } from './visits.ts';

const SHOP = '/registry/services/specs/default/shop';
export const PUBLIC = '/registry/services/specs/default/public';
const GET_SERVICES = kubectlOn('get|describe', 'svc|services?|all');
const GET_ENDPOINTS = kubectlOn('get|describe', 'endpointslices?|endpoints|ep');
const IPTABLES = /iptables-save|iptables .*\bnat\b/;
const TO_NODE_PORT = /(curl|wget) .*:3\d{4}\b/;

export const needsService = needsObject(SHOP, 'the Service `shop`');

export const createService: Checklist = {
  tasks: [
    deployed('shop', 3),
    exists(SHOP),
    optional(ranOnce((one) => ran(one, GET_SERVICES) && /shop|10\./.test(one.output))),
    ranOnce((one) => visitOf(one)?.code === 0, adviseNode),
  ],
};

function adviseNode({ programs }: LabView): string | undefined {
  const last = programs.findLast((one) => matches(one, HTTP_CLIENT));
  if (last === undefined) return undefined;
  return last.machine === 'workstation'
    ? 'Your workstation isn’t in the cluster. Run `curl` on `worker-1`, with `ssh`.'
    : 'That didn’t reach the Service. Use the address in its `CLUSTER-IP` column.';
}

export const rules: Checklist = {
  requires: needsService,
  tasks: [
    optional(ranOnce((one) => ran(one, /ip |ifconfig/) && one.machine !== 'workstation')),
    ranOnce((one) => ran(one, IPTABLES) && one.output.includes('KUBE-'), adviseOnNode),
    added(ranOnce((one) => ran(one, GET_ENDPOINTS) && one.output.includes('shop'))),
  ],
};

function adviseOnNode({ programs }: LabView): string | undefined {
  return programs.some((one) => matches(one, IPTABLES))
    ? 'Only nodes have these rules. Use `ssh`.'
    : undefined;
}

export const nodePort: Checklist = {
  requires: needsService,
  tasks: [
    exists(PUBLIC),
    optional(ranOnce((one) => ran(one, GET_SERVICES) && /\b3\d{4}\b/.test(one.output))),
    ranOnce(isAnsweredByControlPlane, ({ programs }) =>
      programs.some((one) => ran(one, TO_NODE_PORT))
        ? 'That node answers. Now try `cp-1`.'
        : undefined,
    ),
  ],
};

function isAnsweredByControlPlane(program: ProgramRun): boolean {
  const { address } = program.scene.machines.find(({ name }) => name === 'cp-1')!;
  return ran(program, TO_NODE_PORT) && program.addresses.includes(address);
}
