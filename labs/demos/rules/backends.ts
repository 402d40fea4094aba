import { none, select, some } from '../../observers/account/facts.ts';
import { apiIsUnsettled, apiMayFail, listsDeadServer } from '../common-facts.ts';
import type { Button, Demo } from '../demo.ts';
import { changeButton, press } from './change.ts';

const HOST = 'cp-1';

const powerOff: Button = {
  id: 'off',
  label: `Switch off ${HOST}`,
  press: [{ kind: 'power-off', machine: HOST }],
};
const powerOn: Button = {
  id: 'on',
  label: `Switch on ${HOST}`,
  press: [{ kind: 'power-on', machine: HOST }],
};
const change = changeButton('backends');

const USED = { isUsed: true };
const isKnownDead = { host: HOST, isOn: false, isUp: false };

export const backends: Demo = {
  id: 'rule-backends',
  goal: `Switch off ${HOST}, and see where requests go with each rule`,
  cluster: 'stacked-3-2',
  setup: ['kubectl get nodes'],
  controls: [powerOff, powerOn, change],
  experiment: [press(powerOff), press(change)],
  rule: { name: 'backends', trial: [press(powerOff), press(powerOn)] },
  measures: { isShown: ({ args }) => (args[0] as { name: string }).name === HOST },
  draws: { type: 'balancer', traffic: ['api'] },
  monitors: ['api'],
  phases: [
    {
      asserts: [apiIsUnsettled, some('backend', { ...isKnownDead, isUsed: true })],
      text: '**Some requests fail, with no end in sight.** cp-1 fails every health check, but still gets its share.',
      isGoal: true,
    },
    {
      asserts: [apiIsUnsettled, listsDeadServer],
      text: '**Some requests fail** until cp-1 has failed three health checks.',
      speed: 2,
    },
    {
      asserts: [some('backend', isKnownDead), none('backend', { isOn: false, isUsed: true })],
      text: '**`kubectl` works.** cp-1 fails its health checks, so the load balancer sends it nothing.',
    },
    {
      asserts: [apiMayFail, some('backend', { host: HOST, isOn: true, isUp: false })],
      text: '**cp-1 is starting**, and hasn’t passed its health checks yet.',
      speed: 3,
    },
    {
      asserts: [],
      text: (scene) =>
        `**The load balancer uses ${select(scene, 'backend', USED).length} of the 3 API servers.** Each dot is a request from \`kubectl\`.`,
    },
  ],
};
