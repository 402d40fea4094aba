import { makeTool, quoteName } from './tool.ts';

const ROOT = /^(root|0)?$/;

/** Never changes anything, because root is the only user on the lab's hosts. */
export const chown = makeTool(
  { usage: '[OPTION]... [OWNER][:[GROUP]] FILE...', options: { recursive: 'R' } },
  function* (tool) {
    const [owner, ...names] = tool.operands;
    if (owner === undefined) return yield* tool.usageError('missing operand');
    if (names.length === 0) return yield* tool.usageError(`missing operand after ‘${owner}’`);
    if (!owner.split(':').every((name) => ROOT.test(name))) {
      return yield* tool.printError(`invalid user: ‘${owner}’ (this lab has only root)`);
    }
    let status = 0;
    for (const name of names.filter((one) => !tool.files.stat(tool.resolve(one)))) {
      status = yield* tool.printError(
        `cannot access ${quoteName(name)}: No such file or directory`,
      );
    }
    return status;
  },
);
