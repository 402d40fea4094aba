import type { Named } from '../event-shape.ts';
import type { Problem } from './problem-shape.ts';

type Part = string | number | undefined;

/** `node worker-1 unnoticed power`. It stays the same while a problem's pods come and go. */
export function identify(problem: Problem): string {
  return [problem.kind, ...partsOf(problem)].filter((part) => part !== undefined).join(' ');
}

function partsOf(problem: Problem): readonly Part[] {
  const keyOf = ({ name, namespace }: Named): string => `${namespace}/${name}`;
  switch (problem.kind) {
    case 'api':
      return [problem.api.level, problem.api.obstacle?.kind];
    case 'app': {
      const { app, cause } = problem;
      return [app.name, app.level, cause ? `← ${identify(cause)}` : app.obstacle?.kind];
    }
    case 'other-app':
      return [problem.app.name, problem.app.level];
    case 'node': {
      const { cause, host, stage } = problem;
      if (cause?.kind === 'component') return [host, stage, cause.name, cause.condition];
      return [host, stage, cause?.kind];
    }
    case 'leaderless':
      return [problem.name];
    case 'component':
      return [problem.name, ...problem.hosts, problem.condition];
    case 'rival-leaders':
      return [problem.name, ...problem.hosts];
    case 'closed-port':
      return [problem.host, problem.port];
    case 'stuck-pods':
      return [problem.block.kind];
    case 'empty-service':
      return [keyOf(problem.service)];
    default:
      if ('workload' in problem) return [keyOf(problem.workload)];
      if ('pod' in problem) return [keyOf(problem.pod)];
      if ('hosts' in problem) return problem.hosts;
      return 'host' in problem ? [problem.host] : [];
  }
}
