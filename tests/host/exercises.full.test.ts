// The reference solutions pass their labs' checks under real Node.js. They run in real time and
// mostly wait, so the tests run concurrently.
import { describe, expect, test } from 'vitest';
import { REWORD, words as operator } from '../../labs/lessons/write-operator/steps.ts';
import { words as scheduler } from '../../labs/lessons/write-scheduler/steps.ts';
import { sampled } from '../sampling.ts';
import { ContainerExercise, ServedExercise } from './real-node-lab.ts';

const apply = (name: string): string => `kubectl apply -f scheduler-tests/${name}.yaml`;

describe.concurrent.each([
  ['against --serve', ServedExercise],
  ['in a WebContainer', ContainerExercise],
])('when run %s', (_, Lab) => {
  // CI runs each solution once, and each host once.
  const testScheduler = Lab === ServedExercise ? test : sampled(test);
  const testOperator = Lab === ServedExercise ? sampled(test) : test;

  testScheduler('the reference scheduler passes every step', async ({ onTestFinished }) => {
    const lab = new Lab(onTestFinished);
    await lab.open(scheduler.id);
    const binding = '/api/v1/namespaces/default/pods/hello/binding';
    await lab.run(apply('hello'));
    await lab.run(`kubectl create --raw ${binding} -f scheduler-tests/binding.json`);
    await lab.expectDone(1);

    lab.startProgram('solutions/scheduler.ts');
    await lab.run(apply('bind'));
    await lab.expectDone(2);

    await lab.run('kubectl cordon worker-1; ssh worker-2 systemctl stop kubelet');
    lab.skip(50);
    await lab.run('kubectl wait --for=condition=Ready=Unknown node/worker-2 --timeout=2m');
    await lab.run(apply('filter'));
    await lab.expectDone(3);

    await lab.run('kubectl uncordon worker-1; ssh worker-2 systemctl start kubelet');
    lab.skip(20);
    await lab.run('sleep 10; kubectl wait --for=condition=Ready node/worker-2');
    await lab.run(apply('score'));
    await lab.expectDone(4);

    await lab.run(apply('batch'));
    await lab.expectDone(scheduler.steps.length);
    expect(await lab.quit(), 'with the program still connected').toBe(0);
  });

  testOperator('the reference operator passes every step', async ({ onTestFinished }) => {
    const lab = new Lab(onTestFinished);
    await lab.open(operator.id);
    await lab.run(operator.steps[0]!.solution.join('; '));
    await lab.expectDone(1);

    lab.startProgram('solutions/operator.ts');
    await lab.run(`kubectl wait --for=create deployment/hello; ${REWORD}`);
    await lab.expectDone(2);

    await lab.run('sed s/hello/temp/ website.yaml | kubectl apply -f -');
    await lab.run('kubectl wait --for=create deployment/temp; kubectl delete website temp');
    await lab.expectDone(3);

    await lab.run(`kubectl patch website hello --type=merge -p '{"spec":{"replicas":3}}'`);
    await lab.expectDone(4);

    lab.type('bash drill.sh\r');
    await lab.expectText('Stop it, then press Enter');
    await lab.stopProgram();
    lab.type('\r');
    await lab.expectText('Start it again, then press Enter');
    lab.startProgram('solutions/operator.ts');
    lab.type('\r');
    await lab.expectText('The drill passed.');
    await lab.expectDone(5);

    await lab.stopProgram();
    lab.startProgram('solutions/operator-service.ts');
    await lab.run('kubectl wait --for=create service/hello; sleep 2; kubectl delete service hello');
    await lab.expectDone(operator.steps.length);
  });
});
