import { findLesson } from '../../../labs/lessons/index.ts';
import { withSetup } from '../../../labs/topology/spec.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';

export interface Result {
  readonly code: number;
  readonly output: string;
}

/** A playground cluster with one persistent shell per host. */
export class PlaygroundShell {
  readonly #lab = new LabDriver();

  /** @param setup workstation commands that run before the first shell opens */
  constructor(topology: string, setup: readonly string[] = []) {
    const lesson = findLesson(`playground/${topology}`)!;
    this.#lab.openLesson(
      setup.length > 0 ? { ...lesson, topology: withSetup(lesson.topology, ...setup) } : lesson,
    );
  }

  /** Runs a LabDriver verb, such as `power-off cp-1` or `wait 60s`. */
  apply(verb: string): void {
    this.#lab.run(`! ${verb}`);
  }

  attempt(line: string, host = 'workstation'): Result {
    this.apply(`on ${host}`);
    const echoedLines = line.split('\n').length - 1;
    const printed = this.#lab.run(`$ ${line}`).slice(echoedLines);
    const output = printed.filter((text) => !text.startsWith('… '));
    return { code: Number(this.#lab.run('$ echo $?')[0]), output: output.join('\n') };
  }

  /** Returns the command's output, and throws if it fails. */
  run(line: string, host = 'workstation'): string {
    const { code, output } = this.attempt(line, host);
    if (code !== 0) throw new Error(`${host}: '${line}' exited with ${code}:\n${output}`);
    return output;
  }

  /** Runs `action` while a program isn't installed on a host. */
  without(program: string, host: string, action: () => void): void {
    const paths = this.run(`find /usr/bin /bin -name ${program}`, host).split('\n');
    for (const path of paths) this.run(`mv ${path} ${path}.off`, host);
    action();
    for (const path of paths) this.run(`mv ${path}.off ${path}`, host);
  }
}
