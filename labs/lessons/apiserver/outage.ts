/* Checks for the steps that crash a container without the API server, and start that again. */
import type { Scene } from '../../observers/scene-shape.ts';
import { anyOf, once, provided, ran, request, toHost, type Fact } from '../kit/tasks/index.ts';

const hasNginx = ({ machines }: Scene): boolean =>
  machines.some(({ name, application }) => name === 'worker-1' && application?.isAnswering);

export const stoppedNginx = anyOf(
  provided(
    ({ scene }) => (hasNginx(scene) ? 'That wasn’t the nginx container.' : undefined),
    ran({ by: /crictl .*\b(stop|stopp|rm|rmp)\b/, on: 'worker-1' }),
  ),
  ran({ by: /(pkill|killall) (?!.*(STOP|CONT|HUP)).*nginx/, on: 'worker-1' }),
);

const NOT_YET = 'Nothing is listening yet. Give it a few more seconds, and try again.';

export const answeredAgain = once(
  ({ scene }) => hasNginx(scene),
  NOT_YET,
  request({ to: toHost('worker-1', 80), otherwise: NOT_YET }),
);

/** The reader chose their names, and has none after skipping ahead. */
export const ownConfigMaps: Fact = {
  what: 'the ConfigMaps that you created',
  shows(text, objects) {
    const own = objects.filter(({ metadata }) => metadata.name !== 'kube-root-ca.crt');
    return own.length === 0 || own.some(({ metadata }) => text.includes(metadata.name!));
  },
};
