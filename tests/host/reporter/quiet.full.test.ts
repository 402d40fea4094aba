import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { Session } from '../../../labs/host/session.ts';
import { LabHarness } from '../lab-harness.ts';

const lab = new LabHarness();

beforeAll(() => lab.open({ lesson: 'stacked' }));
beforeEach(() => {
  lab.pass(30_000);
  lab.replies.length = 0;
});

it('sends an idle page only its clock, once a second, and rarely checks the steps', () => {
  const checks = vi.spyOn(Session.prototype, 'checkSteps');
  lab.pass(20_000);
  expect(lab.replies.map(({ type }) => type)).toEqual(Array(20).fill('clock'));
  expect(checks.mock.calls.length).toBeLessThanOrEqual(10);
  checks.mockRestore();
});

it('sends Raft indexes while the inspector is open', () => {
  lab.send({ type: 'inspect', isOpen: true });
  lab.pass(0);
  expect(lab.all('scene')).toHaveLength(1);
  lab.pass(10_000);
  expect(lab.all('scene').length).toBeGreaterThan(8);
  lab.send({ type: 'inspect', isOpen: false });
});

it('doesn’t make a command wait for the next quiet tick', () => {
  while (lab.replies.length === 0) lab.pass(1);
  lab.send({ type: 'type', terminal: 'workstation', text: 'sleep 0.05\r' });
  lab.pass(100);
  expect(lab.all('command')).toHaveLength(1);
});
