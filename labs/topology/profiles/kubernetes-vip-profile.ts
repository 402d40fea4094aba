import { keepalivedPrograms } from '../../cluster/keepalived/index.ts';
import { language } from '../../shell/bash/language.ts';
import { curlPrograms } from '../../shell/curl/index.ts';
import { keepalivedFiles } from '../kubernetes/keepalived.ts';
import { profile as kubernetes } from './kubernetes-profile.ts';
import type { Profile } from './profiles.ts';

/** Adds keepalived to the load balancers, with the shell and curl that its check script needs. */
export const profile: Profile = {
  ...kubernetes,
  language,
  daemons: {
    ...kubernetes.daemons,
    balancer: new Map([...kubernetes.daemons.balancer!, ...keepalivedPrograms, ...curlPrograms]),
  },
  filesOf: (machine, topology, isFormat1) => ({
    ...kubernetes.filesOf(machine, topology, isFormat1),
    ...(machine.role === 'balancer' && keepalivedFiles(machine, topology)),
  }),
};
