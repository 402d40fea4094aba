import { exitStatus, wait } from '../../cluster/kernel/index.ts';
import { containerOf } from '../../cluster/machine/process-environment.ts';
import { fileErrorTexts } from '../../cluster/machine/files.ts';
import { machineOf } from '../../cluster/machine/machine.ts';
import { makeTool, quoteName } from './tool.ts';

/** The exit status when chroot itself fails. */
const FAILED = 125;
const NOT_FOUND = 127;

/**
 * Runs a command with a different root directory.
 *
 * Unlike the real chroot, it can only find programs if the new root is a host's entire filesystem:
 * either one mounted into a container, or `/` on the host itself.
 */
export const chroot = makeTool(
  { usage: 'NEWROOT [COMMAND [ARG]...]', trouble: FAILED, stopsAtOperand: true },
  function* (tool) {
    const { files, process } = tool;
    const [folder, ...given] = tool.operands;
    if (folder === undefined) return yield* tool.usageError('missing operand');
    const path = tool.resolve(folder);
    const error = files.check(path, 'directory');
    if (error) {
      const what = `cannot change root directory to ${quoteName(folder)}`;
      yield* tool.printError(`${what}: ${fileErrorTexts[error]}`);
      return FAILED;
    }
    const { env, group, host, streams } = process;
    const container = containerOf(process);
    const argv = given.length > 0 ? given : [env['SHELL'] ?? '/bin/sh', '-i'];
    const root = container?.rootAt(path);
    const environment = root ?? (container || path !== '/' ? undefined : machineOf(process));
    const program = environment?.findProgram(argv[0]!, '/', env['PATH'])?.program;
    if (program === undefined) {
      yield* tool.printError(`failed to run command ‘${argv[0]}’: No such file or directory`);
      return NOT_FOUND;
    }
    const where = { cwd: '/', parent: process, ...(root && { isolation: root }) };
    const child = host.spawn({ program, argv, env, streams, group, ...where });
    process.hold({ release: () => child.signal('SIGTERM') });
    return exitStatus(yield* wait(child.exited));
  },
);
