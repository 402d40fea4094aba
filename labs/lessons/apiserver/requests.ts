/* Checks for the steps that follow a request through the API server's stages. */
import { HTTP_CLIENT, matches, requested } from '../kit/checks/programs.ts';
import type { ProgramRun } from '../kit/definition/lesson.ts';
import { miss, otherTarget, output, provided, sent, type RunCheck } from '../kit/tasks/index.ts';

/** The exit codes for a server certificate that can't be verified. */
const BAD_CERTIFICATE = { curl: 60, wget: 5 };
const NODES = /^GET \/api\/v1\/nodes/;

/** A request for the nodes, without kubectl, got this status. */
function askedDirectly(status: number, otherwise: string): RunCheck {
  const check = sent('get', 'nodes', { status });
  return {
    ...check,
    judgeRun(program, view) {
      if (!matches(program, HTTP_CLIENT)) return undefined;
      const client = program.command.startsWith('curl') ? 'curl' : 'wget';
      if (program.code === BAD_CERTIFICATE[client]) {
        const flag = client === 'curl' ? '-k' : '--no-check-certificate';
        return miss(`\`${client}\` can’t verify the API server’s certificate. Add \`${flag}\`.`);
      }
      const verdict = check.judgeRun(program, view);
      if (verdict === 'done') return verdict;
      const isOther = [200, 401, 403].some((other) => requested(program, NODES, other));
      return miss(isOther ? otherwise : 'That didn’t ask for `https://lb:6443/api/v1/nodes`.');
    },
  };
}

export const anonymous = askedDirectly(403, 'That request had credentials. Send it without any.');

export const badToken = askedDirectly(
  401,
  'The API server saw no invalid token in that. Check the header’s spelling and its quotes.',
);

export const identity = output({
  by: /kubectl (auth|config) /,
  about: [/ whoami/, 'That doesn’t ask the API server who you are. `kubectl auth whoami` does.'],
  what: 'your own username',
  shows: /kubernetes-admin/,
});

const namesPosted = ({ requests }: ProgramRun, status: number): string[] =>
  requests.flatMap((one) =>
    one.method === 'POST' && one.status === status
      ? (/"name":"(.+?)"/.exec(one.body)?.[1] ?? [])
      : [],
  );

export const duplicate = provided(
  (program, { programs }) => {
    const own = programs.flatMap((one) => namesPosted(one, 201));
    const [name] = namesPosted(program, 409);
    return name === undefined || own.includes(name)
      ? undefined
      : `That was \`${name}\`. Repeat the ConfigMap that you just created.`;
  },
  sent('create', 'configmaps', { status: 409 }),
);

export const admitted = output({
  by: /kubectl (run|create|apply) .*--(dry-run|output)/,
  what: 'what admission adds to a pod',
  shows: /serviceAccount/i,
  tip: 'It takes both `--dry-run=server` and `-o yaml`.',
});

export const noNamespace: RunCheck = {
  judgeRun(program) {
    const post = program.requests.find(({ method }) => method === 'POST');
    const [, namespace, resource] = /\/namespaces\/([^/]+)\/(\w+)/.exec(post?.path ?? '') ?? [];
    if (post === undefined || namespace === undefined) return undefined;
    if (post.status === 404) {
      return resource === 'configmaps' ? 'done' : otherTarget('That wasn’t a ConfigMap.');
    }
    if (resource !== 'configmaps') return undefined;
    return post.status === 201 || post.status === 409
      ? miss(`The namespace \`${namespace}\` exists. Use \`-n\` with one that doesn’t.`)
      : miss('That failed for another reason. Read the error.');
  },
};
