/*
 * Runs a runbook's blocks in real Bash, whose rules for `&&`, pipes and exit codes the checks rely
 * on. The host's files are in a temporary directory, and only harmless tools are on the PATH.
 */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import type { Runbook } from '../../../src/runbooks/runbooks.ts';
import { fillBlock, quoteValues } from '../../../src/runbooks/values/fill.ts';
import { isChecks, readBlocks, splitCommands } from './blocks.ts';

const TOOLS = `awk base64 bash cat cp cut date diff find grep install ls mkdir mv readlink rm sed \
  sort tail tr wc xargs`;
const HOST_PATH =
  /\/(?:etc\/(?:apt|kubernetes|fstab|haproxy|systemd)|var\/(?:lib|backups)|root\/)/g;
const toolPaths = spawnSync('bash', ['-c', `type -P ${TOOLS}`], { encoding: 'utf8' })
  .stdout.trim()
  .split('\n');
const bash = toolPaths.find((path) => path.endsWith('/bash'))!;
const PASTED = '--pasted--';
/** Otherwise an interactive Bash takes over the terminal that the tests run in. */
const OWN_SESSION = { detached: true };

export interface Attempt {
  /** Runs after the set-up block, to define mock commands and create the host's files. */
  readonly host: string;
  readonly step: string;
  /** What the reader fills in, by variable. */
  readonly values?: Readonly<Record<string, string>>;
  /** The members that the reader lists, instead of three at the labs' addresses. */
  readonly peers?: string;
}

export interface Outcome {
  readonly code: number | null;
  readonly output: string;
}

function listPeers({ tags = [] }: Runbook, host: string): string {
  if (tags.includes('rebuilt-smaller')) return `${host}=https://10.0.0.23:2380`;
  const [prefix, network] = host.startsWith('etcd') ? ['etcd', '10.0.0.4'] : ['cp', '10.0.0.2'];
  return [1, 2, 3].map((n) => `${prefix}-${n}=https://${network}${n}:2380`).join();
}

/** Pastes the set-up and all functions on the host `name`, and then the step's first block. */
export function pasteStep(runbook: Runbook, name: string, attempt: Attempt): Outcome {
  const { host, peers = listPeers(runbook, name), step, values = {} } = attempt;
  const words = quoteValues({ PEERS: peers, DATA: '/var/lib/etcd' });
  const blocks = readBlocks(runbook).filter(({ code }, at) => at === 0 || isChecks(code));
  const setUp = new Set(blocks.flatMap(({ code }) => splitCommands(fillBlock(code, words))));
  const block = readBlocks(runbook, step).find(({ code }) => !isChecks(code))!;
  const commands = block.commands.map((command) => {
    const variable = /^(\w+)=/.exec(command)?.[1] ?? '';
    return variable in values ? `${variable}='${values[variable]}'` : command;
  });
  const script = ['exec 2>&1', `hostname() { echo ${name}; }`, ...setUp, host, ...commands];
  return inRoot((root) => {
    mkdirSync(`${root}/bin`);
    for (const path of toolPaths) symlinkSync(path, `${root}/bin/${path.split('/').at(-1)}`);
    return spawnSync(
      `${root}/bin/bash`,
      ['--norc', '-c', script.join('\n').replaceAll(HOST_PATH, `${root}$&`)],
      { cwd: root, encoding: 'utf8', env: { PATH: `${root}/bin` } },
    );
  });
}

/**
 * Pastes a block at an interactive prompt, which goes on after an error that would end a script.
 * No program is on the PATH.
 * @param before pasted first, and its output is left out
 */
export function pasteIntoNewShell(before: string, block: string): Outcome {
  const script = ['exec 2>&1; PS1= PS2=', before, `echo ${PASTED}`, block, 'exit 2> /dev/null\n'];
  const { code, output } = inRoot((root) =>
    spawnSync(bash, ['--norc', '--noediting', '-i'], {
      cwd: root,
      encoding: 'utf8',
      env: { PATH: root, HISTFILE: '' },
      input: script.join('\n').replaceAll(HOST_PATH, `${root}$&`),
      ...OWN_SESSION,
    }),
  );
  return { code, output: output.split(`${PASTED}\n`)[1]! };
}

function inRoot(run: (root: string) => SpawnSyncReturns<string>): Outcome {
  const root = mkdtempSync(`${tmpdir()}/mock-host-`);
  try {
    mkdirSync(`${root}/root`);
    const { status, stdout } = run(root);
    return { code: status, output: stdout.replaceAll(root, '') };
  } finally {
    rmSync(root, { recursive: true });
  }
}
