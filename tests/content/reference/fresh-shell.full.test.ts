// Operators lose their SSH sessions in an outage, and paste the next block into a new shell. There,
// a missing value or function ends only its own command, and the shell goes on to the next line.
import { readdirSync } from 'node:fs';
import { parse } from 'unbash';
import { describe, expect, test } from 'vitest';
import { pageFiles, readPageSource } from '../../../src/curriculum/page-files.ts';
import { formatSections, readRunbooks, RUNBOOK_FOLDER } from '../../../src/runbooks/runbooks.ts';
import { isChecks } from './blocks.ts';
import { pasteIntoNewShell } from './mock-host.ts';

const BLOCK = /(?<=^ *```sh\b.*\n)[^]*?(?=^ *```)/gm;
const MISSING = /: (?:parameter null or not set|(?:command )?not found|Start Bash.*)$|^STOP: /;

const pages = readRunbooks().map(({ sections, slug }) => {
  const text = formatSections(sections);
  const blocks: string[] = text.match(BLOCK)!;
  return { slug, text, blocks, functions: blocks.filter(isChecks) };
});

interface Node {
  readonly type?: string;
  readonly name?: unknown;
  readonly text?: string;
  readonly parameter?: string;
  readonly operation?: { readonly operator?: string };
}

/** The uppercase variables that the code expands before it has set or tested them. */
function findUnguarded(code: string): string[] {
  const found = new Set<string>();
  const visit = (node: Node, known: Set<string>): void => {
    // A function can be called in a shell that has nothing else from its block.
    const scope = node.type === 'Function' ? new Set<string>() : known;
    const name = node.type === 'SimpleExpansion' ? node.text!.slice(1) : (node.parameter ?? '');
    if (/^:[?+-]$/.test(node.operation?.operator ?? '')) scope.add(name);
    if (/^[A-Z][A-Z_]+$/.test(name) && name !== 'SECONDS' && !scope.has(name)) found.add(name);
    for (const child of Object.values(node)) if (child instanceof Object) visit(child, scope);
    // `NODE=` is still for the reader to fill in.
    if (node.type === 'Assignment' && !/=(?:'')?$/.test(node.text!)) scope.add(String(node.name));
  };
  // Some of the tree's properties are getters, which only its JSON has as plain values.
  visit(JSON.parse(JSON.stringify(parse(code))), new Set());
  return [...found];
}

function listUnguarded(snippets: readonly string[]): string[] {
  return [...new Set(snippets)].flatMap((code) =>
    findUnguarded(code).map((name) => `${name} in ${code.slice(0, 200)}`),
  );
}

test('every block, and every command in the prose, tests a value before it uses it', () => {
  const inline = pages.flatMap(({ text }) => text.match(/(?<=`)[a-z][^`\n]*\$[^`\n]*(?=`)/g) ?? []);
  expect(inline).not.toEqual([]);
  expect(listUnguarded([...pages.flatMap(({ blocks }) => blocks), ...inline])).toEqual([]);
});

test('no block on another reference page depends on an earlier one', () => {
  const slugs = [...pageFiles.keys()].filter((slug) => slug.startsWith('reference/'));
  const blocks = slugs.flatMap((slug) => readPageSource(slug).match(BLOCK) ?? []);
  // This one is there to show whether the variable is set.
  expect(listUnguarded(blocks)).toEqual([expect.stringContaining('echo $KUBECONFIG;')]);
});

/** Every program succeeds and says so, except for a client that isn't pointed at the cluster. */
const HOST = `
exec 3>&1
command_not_found_handle() {
  case $1 in
    ${readdirSync(`${RUNBOOK_FOLDER}/functions`).join(' | ').replaceAll('.sh', '')})
      echo "$1: command not found" >&3; return 127 ;;
    etcdctl) [ -n "\${ETCDCTL_ENDPOINTS:-}" ] || echo "UNCONFIGURED $*" >&3 ;;
    kubectl) [[ -n \${KUBECONFIG:-} || $2 == --kubeconfig ]] || echo "UNCONFIGURED $*" >&3 ;;
    hostname) echo cp-1; return ;;
  esac
  echo "RAN $*" >&3
}
sleep() { SECONDS=$((SECONDS + 400)); }`;

/** The blocks that need nothing from the set-up, by what they run last. */
const SELF_CONTAINED = new RegExp(
  '^RAN (?:systemctl (?:stop|start|restart) |mv /etc/|kubeadm (?:certs check-|token )|tar -cf |grep .*/haproxy.cfg$)',
);

const fillIn = (code: string): string => code.replaceAll(/^(\w+)=$/gm, '$1=cp-1');
const isValues = (code: string): boolean =>
  /^(?:: .*BASH.*\n)?(?:(?:export )?\w+=[^&\n]*\n)+$/.test(code);

type Page = (typeof pages)[number];

const hasKubeconfig = ({ functions }: Page): boolean =>
  /^export KUBECONFIG/m.test(functions.join());

describe.each<[string, (page: Page) => string[]]>([
  ['nothing', () => []],
  ['only the values', ({ blocks }) => blocks.filter(isValues).slice(0, 1).map(fillIn)],
  ['only the functions', ({ functions }) => functions],
])('in a new shell that has %s of the set-up,', (_, setUpOf) => {
  // A block that several pages share is pasted once, with the set-up that gives it the least.
  const ranked = pages.toSorted((a, b) => Number(hasKubeconfig(b)) - Number(hasKubeconfig(a)));
  const pageOf = new Map(
    ranked.flatMap((page) => page.blocks.map((code) => [code, page] as const)),
  );
  const steps = [...pageOf].filter(([code]) => !isChecks(code) && !isValues(code));

  test.each(steps)('a block does its job, or stops at what’s missing: %j', (code, page) => {
    const setUp = setUpOf(page);
    const { code: status, output } = pasteIntoNewShell([HOST, ...setUp].join('\n'), fillIn(code));
    const lines = output.trim().split('\n');
    const at = lines.findIndex((line) => MISSING.test(line));
    expect(output).not.toContain('UNCONFIGURED');
    if (at !== -1) {
      expect(lines.slice(at).filter((line) => !MISSING.test(line))).toEqual([]);
      expect(status).not.toBe(0);
    } else if (setUp.length === 0) expect(lines.at(-1)).toMatch(SELF_CONTAINED);
  });
});

describe.each(pages)('$slug', ({ blocks, functions }) => {
  test('points etcdctl nowhere if the functions are pasted without the values', () => {
    for (const code of functions) {
      const { output } = pasteIntoNewShell(HOST, `${code}\necho "[\${ETCDCTL_ENDPOINTS:-}]"`);
      expect(output.includes('PEERS: parameter null')).toBe(code.includes('PEER_URL=$('));
      expect(output).toMatch(/^\[\]$/m);
      expect(output).not.toContain('RAN');
    }
  });

  // zsh and dash have no BASH_VERSION.
  test('refuses another shell than Bash, on every host and in preflight', () => {
    const host = `${HOST}\nunset BASH_VERSION\n${fillIn(blocks[0]!)}`;
    for (const code of [blocks[0]!, ...functions]) {
      expect(pasteIntoNewShell(host, code).output).toMatch(/^.*BASH_VERSION: Start Bash/);
    }
    expect(pasteIntoNewShell([host, ...functions].join('\n'), 'preflight')).toEqual({
      code: 1,
      output: expect.stringMatching(/^STOP: This shell isn't Bash.*\n$/),
    });
  });
});
