import { apiResources, apiResourcesFlags, apiVersions } from '../commands/api-resources.ts';
import { autoscale, autoscaleFlags } from '../commands/autoscale.ts';
import { canI, canIFlags, whoAmI, whoAmIFlags } from '../commands/auth.ts';
import { bootCommands } from './boot-commands.ts';
import { certificateCommands } from '../commands/certificate.ts';
import { clusterInfo, dump, dumpFlags } from '../commands/cluster-info.ts';
import type { Command } from './command.ts';
import { completion } from '../commands/completion.ts';
import { configCommands } from '../commands/config/config.ts';
import { serviceCommands } from '../commands/create/service.ts';
import { create, createFlags, generatorFlags } from '../commands/create/create.ts';
import { createRoleBinding, roleBindingFlags } from '../commands/create/binding.ts';
import { budgetFlags, createBudget } from '../commands/create/budget.ts';
import { createIngress, ingressFlags } from '../commands/create/ingress.ts';
import { createQuota, quotaFlags } from '../commands/create/quota.ts';
import { createPriorityClass, priorityClassFlags } from '../commands/create/priority-class.ts';
import {
  clusterRoleFlags,
  createClusterRole,
  createRole,
  roleFlags,
} from '../commands/create/role.ts';
import {
  createGenericSecret,
  createRegistrySecret,
  createTlsSecret,
  registrySecretFlags,
  secretFlags,
  tlsSecretFlags,
} from '../commands/create/secret.ts';
import {
  createServiceAccount,
  createToken,
  tokenFlags,
} from '../commands/create/service-account.ts';
import { configMapFlags, createConfigMap, createNamespace } from '../commands/create/config-map.ts';
import { expose, exposeFlags } from '../commands/expose.ts';
import { createDeployment, deploymentFlags } from '../commands/create/deployment.ts';
import { createCronJob, createJob, cronJobFlags, jobFlags } from '../commands/create/job.ts';
import { debug, debugFlags } from '../commands/debug/index.ts';
import { deleteCommand, deleteFlags } from '../commands/delete.ts';
import { describe, describeFlags } from '../commands/describe/command.ts';
import { diff, diffFlags } from '../commands/diff.ts';
import { cordon, cordonFlags, uncordon } from '../commands/drain/cordon.ts';
import { drain, drainFlags } from '../commands/drain/index.ts';
import { edit, editFlags } from '../commands/edit/edit.ts';
import { events, eventsFlags } from '../commands/events.ts';
import { explain, explainFlags } from '../commands/explain/index.ts';
import { annotate, annotateFlags } from '../commands/label.ts';
import { patch, patchFlags } from '../commands/patch.ts';
import { podCommands } from '../commands/pods/index.ts';
import { proxy, proxyFlags } from '../commands/proxy.ts';
import { rolloutCommands } from '../commands/rollout/index.ts';
import { run, runFlags } from '../commands/run.ts';
import { scale, scaleFlags } from '../commands/scale.ts';
import { setCommands } from '../commands/set/index.ts';
import { replace, replaceFlags } from '../commands/replace.ts';
import { taint, taintFlags } from '../commands/taint.ts';
import { topCommands } from '../commands/top.ts';
import { version, versionFlags } from '../commands/version.ts';
import { waitCommand, waitFlags } from '../commands/wait/wait.ts';

export const commands: readonly Command[] = [
  { name: 'annotate', flags: annotateFlags, run: annotate },
  { name: 'api-resources', flags: apiResourcesFlags, run: apiResources },
  { name: 'api-versions', flags: [], run: apiVersions },
  { name: 'auth can-i', flags: canIFlags, run: canI },
  { name: 'auth whoami', flags: whoAmIFlags, run: whoAmI },
  { name: 'autoscale', flags: autoscaleFlags, run: autoscale },
  ...certificateCommands,
  { name: 'cluster-info', flags: [], run: clusterInfo },
  { name: 'cluster-info dump', flags: dumpFlags, run: dump },
  { name: 'completion', flags: [], run: completion },
  ...configCommands,
  { name: 'cordon', flags: cordonFlags, run: cordon },
  { name: 'create', flags: createFlags, run: create },
  ...bootCommands,
  { name: 'create clusterrole', flags: clusterRoleFlags, run: createClusterRole },
  {
    name: 'create configmap',
    aliases: ['create cm'],
    flags: configMapFlags,
    run: createConfigMap,
  },
  {
    name: 'create cronjob',
    aliases: ['create cj'],
    flags: cronJobFlags,
    run: createCronJob,
  },
  {
    name: 'create deployment',
    aliases: ['create deploy'],
    flags: deploymentFlags,
    run: createDeployment,
  },
  { name: 'create ingress', aliases: ['create ing'], flags: ingressFlags, run: createIngress },
  { name: 'create job', flags: jobFlags, run: createJob },
  {
    name: 'create namespace',
    aliases: ['create ns'],
    flags: generatorFlags,
    run: createNamespace,
  },
  {
    name: 'create poddisruptionbudget',
    aliases: ['create pdb'],
    flags: budgetFlags,
    run: createBudget,
  },
  {
    name: 'create priorityclass',
    aliases: ['create pc'],
    flags: priorityClassFlags,
    run: createPriorityClass,
  },
  { name: 'create quota', aliases: ['create resourcequota'], flags: quotaFlags, run: createQuota },
  { name: 'create role', flags: roleFlags, run: createRole },
  { name: 'create rolebinding', flags: roleBindingFlags, run: createRoleBinding },
  { name: 'create secret docker-registry', flags: registrySecretFlags, run: createRegistrySecret },
  { name: 'create secret generic', flags: secretFlags, run: createGenericSecret },
  { name: 'create secret tls', flags: tlsSecretFlags, run: createTlsSecret },
  {
    name: 'create serviceaccount',
    aliases: ['create sa'],
    flags: generatorFlags,
    run: createServiceAccount,
  },
  { name: 'create token', flags: tokenFlags, run: createToken },
  ...serviceCommands,
  { name: 'debug', flags: debugFlags, run: debug },
  { name: 'delete', flags: deleteFlags, run: deleteCommand },
  { name: 'describe', flags: describeFlags, run: describe },
  { name: 'diff', flags: diffFlags, run: diff },
  { name: 'drain', flags: drainFlags, run: drain },
  { name: 'edit', flags: editFlags, run: edit },
  { name: 'events', flags: eventsFlags, run: events },
  { name: 'explain', flags: explainFlags, run: explain },
  { name: 'expose', flags: exposeFlags, run: expose },
  { name: 'patch', flags: patchFlags, run: patch },
  ...podCommands,
  { name: 'proxy', flags: proxyFlags, run: proxy },
  ...rolloutCommands,
  { name: 'run', flags: runFlags, run },
  { name: 'scale', flags: scaleFlags, run: scale },
  ...setCommands,
  { name: 'replace', flags: replaceFlags, run: replace },
  { name: 'taint', flags: taintFlags, run: taint },
  ...topCommands,
  { name: 'uncordon', flags: cordonFlags, run: uncordon },
  { name: 'version', flags: versionFlags, run: version },
  { name: 'wait', flags: waitFlags, run: waitCommand },
];
