import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { testMistakes } from '../../../tests/lessons/step-cases.ts';
import { lesson } from './lesson.ts';

testMistakes(lesson, [
  { step: 'name', command: 'kubectl run tools --image=busybox', advice: '`-- sleep infinity`' },
]);

testKeyMoment(lesson, {
  step: 'stale',
  cause: /kube-dns on worker-1: [\d., ]+stale/,
  effect: /DNS lookup failed/,
});
