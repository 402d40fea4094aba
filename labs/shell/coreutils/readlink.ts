import { makeTool } from './tool.ts';

export const readlink = makeTool(
  { usage: '[OPTION]... FILE...', options: { canonicalize: 'f' } },
  function* (tool) {
    if (tool.operands.length === 0) return yield* tool.usageError('missing operand');
    let status = 0;
    for (const name of tool.operands) {
      const path = tool.resolve(name);
      const target = tool.files.stat(path)?.target ?? (tool.has('canonicalize') ? path : undefined);
      if (target === undefined) status = 1;
      else yield* tool.process.print(`${target}\n`);
    }
    return status;
  },
);
