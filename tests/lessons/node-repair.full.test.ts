import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { lesson } from '../../labs/lessons/kubelet/lesson.ts';
import { shell } from '../topology/observed-lab.ts';
import { explainUnpassedStep } from './selected-lessons.ts';

test('solving a step undoes drop-ins, containerd settings and disk pressure', async () => {
  const session = await openSession({ lesson });
  const folder = '/etc/systemd/system/kubelet.service.d';
  const breakNode = [
    `mkdir ${folder}; printf '[Service]\\nExecStart=/x\\n' > ${folder}/a.conf`,
    'seq 20 > /etc/containerd/config.toml',
    'systemctl daemon-reload; systemctl stop kubelet; systemctl restart containerd',
  ];
  shell(session, breakNode.join('; '), 'worker-1');
  shell(session, 'fallocate -l 18G /big; sleep 12; rm /big', 'worker-2');
  const { id } = lesson.words.steps[0]!;
  playStep(session, id);
  expect(explainUnpassedStep(session, id)).toBe('');
  expect(shell(session, 'systemctl is-active containerd', 'worker-1')).toEqual(['active']);
  expect(shell(session, `ls ${folder}`, 'worker-1')).toEqual([]);
  expect(shell(session, 'kubectl describe nodes | grep disk-pressure')).toEqual([]);
});
