import type { Task } from '../../../cluster/kernel/index.ts';
import { Failure } from '../cli/failure.ts';
import type { Session } from '../client/session.ts';
import { usageFailure } from '../objects/change.ts';

const OTHER_SHELLS = ['fish', 'powershell', 'zsh'];

/** The real script needs the bash-completion package, and asks kubectl for each completion. */
const SCRIPT = `# Completion is built into this lab's shell, so this script only registers it.
complete -o default -F __start_kubectl kubectl
`;

/** Source: kubectl pkg/cmd/completion/completion.go `RunCompletion` */
export function* completion({ args, process }: Session): Task<number | Failure> {
  if (!process.kernel.settings.hasExactTools) {
    return new Failure('kubectl completion is not part of this lab');
  }
  const [shell] = args;
  if (shell === undefined) return usageFailure('completion', 'Shell not specified.');
  if (args.length > 1) {
    return usageFailure('completion', 'Too many arguments. Expected only the shell type.');
  }
  if (OTHER_SHELLS.includes(shell)) {
    return new Failure(`kubectl completion ${shell} is not part of this lab`);
  }
  if (shell !== 'bash') return usageFailure('completion', `Unsupported shell type "${shell}".`);
  yield* process.print(SCRIPT);
  return 0;
}
