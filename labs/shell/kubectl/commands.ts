import { apiResources, apiResourcesFlags, apiVersions } from './api-resources.ts';
import { autoscale, autoscaleFlags } from './autoscale.ts';
import { canI, canIFlags, whoAmI, whoAmIFlags } from './auth.ts';
import { bootCommands } from './boot-commands.ts';
import { clusterInfo } from './cluster-info.ts';
import type { Command } from './command.ts';
import { configCommands } from './config.ts';
import { serviceCommands } from './create-service.ts';
import { create, createFlags, generatorFlags } from './create.ts';
import { createRoleBinding, roleBindingFlags } from './create-binding.ts';
import { budgetFlags, createBudget } from './create-budget.ts';
import { createPriorityClass, priorityClassFlags } from './create-priority-class.ts';
import { clusterRoleFlags, createClusterRole, createRole, roleFlags } from './create-role.ts';
import {
  createGenericSecret,
  createTlsSecret,
  secretFlags,
  tlsSecretFlags,
} from './create-secret.ts';
import { createServiceAccount, createToken, tokenFlags } from './create-service-account.ts';
import { configMapFlags, createConfigMap, createNamespace } from './create-config-map.ts';
import { expose, exposeFlags } from './expose.ts';
import { createDeployment, deploymentFlags } from './create-deployment.ts';
import { createCronJob, createJob, cronJobFlags, jobFlags } from './create-job.ts';
import { debug, debugFlags } from './debug/index.ts';
import { deleteCommand, deleteFlags } from './delete.ts';
import { describe, describeFlags } from './describe/index.ts';
import { diff, diffFlags } from './diff.ts';
import { cordon, cordonFlags, uncordon } from './drain/cordon.ts';
import { drain, drainFlags } from './drain/index.ts';
import { edit, editFlags } from './edit.ts';
import { events, eventsFlags } from './events.ts';
import { explain, explainFlags } from './explain/index.ts';
import { annotate, annotateFlags } from './label.ts';
import { patch, patchFlags } from './patch.ts';
import { podCommands } from './pods/index.ts';
import { proxy, proxyFlags } from './proxy.ts';
import { rolloutCommands } from './rollout/index.ts';
import { run, runFlags } from './run.ts';
import { scale, scaleFlags } from './scale.ts';
import { setCommands } from './set/index.ts';
import { replace, replaceFlags } from './replace.ts';
import { taint, taintFlags } from './taint.ts';
import { topCommands } from './top.ts';
import { version, versionFlags } from './version.ts';
import { waitCommand, waitFlags } from './wait.ts';

/** Every command that can be run. */
export const commands: readonly Command[] = [
  { name: 'annotate', flags: annotateFlags, run: annotate },
  { name: 'api-resources', flags: apiResourcesFlags, run: apiResources },
  { name: 'api-versions', flags: [], run: apiVersions },
  { name: 'auth can-i', flags: canIFlags, run: canI },
  { name: 'auth whoami', flags: whoAmIFlags, run: whoAmI },
  { name: 'autoscale', flags: autoscaleFlags, run: autoscale },
  { name: 'cluster-info', flags: [], run: clusterInfo },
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
  { name: 'create role', flags: roleFlags, run: createRole },
  { name: 'create rolebinding', flags: roleBindingFlags, run: createRoleBinding },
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
