import { makeTool } from './tool.ts';

const only = ['user', 'group', 'groups'] as const;

/**
 * Always reports root, the only user on the lab's hosts.
 *
 * Source: coreutils src/id.c
 */
export const id = makeTool(
  {
    usage: '[OPTION]... [USER]...',
    options: { user: 'u', group: 'g', groups: 'G', name: 'n', real: 'r', zero: 'z', a: '' },
  },
  function* (tool) {
    const asked = only.filter((name) => tool.has(name));
    const { operands, process } = tool;
    if (asked.length > 1)
      return yield* tool.printError('cannot print "only" of more than one choice');
    if (asked.length === 0) {
      if (tool.has('name', 'real')) {
        return yield* tool.printError('cannot print only names or real IDs in default format');
      }
      if (tool.has('zero')) {
        return yield* tool.printError('option --zero not permitted in default format');
      }
    }
    const one = tool.has('name') ? 'root' : '0';
    const line = asked.length === 0 ? 'uid=0(root) gid=0(root) groups=0(root)' : one;
    let status = 0;
    for (const user of operands.length === 0 ? ['root'] : operands) {
      if (user === 'root' || user === '0') {
        yield* process.print(`${line}${tool.has('zero') ? '\0' : '\n'}`);
      } else status = yield* tool.printError(`‘${user}’: no such user`);
    }
    return status;
  },
);
