/* The two commands that a newcomer waits for, and the size of the site. */
import { single, type Workload } from './figure.ts';
import { packageWorkload } from './package-workloads.ts';

const commands = () => import('./measures/commands.ts');
const once = { compare: 'always', isMeasuredOnce: true } as const;

export const commandWorkloads: Workload[] = [
  {
    ...single(
      { id: 'site-size', name: 'the site that `npm run build` writes', unit: 'MiB', ...once },
      async (checkout) => (await commands()).siteMebibytes(checkout),
    ),
    needsSite: true,
  },
  single(
    { id: 'command-build', name: 'the build of `npm start`, without caches', unit: 's', ...once },
    async (checkout) => (await commands()).startBuildSeconds(checkout),
  ),
  single(
    { id: 'command-test', name: '`npm test`, without caches', unit: 's', ...once },
    async (checkout) => (await commands()).quickTestSeconds(checkout),
  ),
  packageWorkload,
];
