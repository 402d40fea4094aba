import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadedModules, NullStream, SECOND } from '../../labs/cluster/kernel/index.ts';
import { Backtracker } from '../../labs/shell/regex/backtracker.ts';
import { StepBudget } from '../../labs/shell/regex/limits.ts';
import { RegexProgram } from '../../labs/shell/regex/program.ts';
import { compileLinear } from '../../labs/shell/regex/re2.ts';
import { Regex } from '../../labs/shell/regex/regex.ts';
import { parseRegex } from '../../labs/shell/regex/syntax.ts';
import { sampled } from '../sampling.ts';
import { makeMachine, runBash, Sink } from './run.ts';

const ATOMS =
  String.raw`a a b b A é - . \. \w \W \s \S \d \n \x61 \u0062 [ab] [^a] [a-] [\s\S] [^\s]
  [^] [] [[:a] [\]^] [\w-] \p{Lu} [^\p{L}] ^ $ \b \B \1 \2 \k<n> \- { ]`.split(/\s+/);

const { pattern: patterns } = fc.letrec<{ pattern: string; term: string }>((tie) => ({
  pattern: fc
    .array(fc.array(tie('term'), { maxLength: 3 }), { minLength: 1, maxLength: 2 })
    .map((choices) => choices.map((terms) => terms.join('')).join('|')),
  term: fc
    .tuple(
      fc.oneof(
        { maxDepth: 2 },
        fc.constantFrom(...ATOMS),
        fc
          .tuple(
            fc.constantFrom('', '', '', '?:', '?<n>', '?=', '?!', '?<=', '?<!'),
            tie('pattern'),
          )
          .map(([kind, body]) => `(${kind}${body})`),
      ),
      fc.constantFrom('', '', '', '', '', '*', '+', '?', '*?', '+?', '{2}', '{0,2}', '{1,}'),
    )
    .map((parts) => parts.join('')),
}));

function builtIn(source: string, flags: string): RegExp | undefined {
  try {
    return new RegExp(source, `g${flags}`);
  } catch {
    return undefined;
  }
}

function expectSameMatches(source: string, flags: string, text: string): void {
  const found = [...new Regex(source, flags).findAll(text)];
  const expected = [...text.matchAll(builtIn(source, flags)!)];
  expect(found.map(({ groups, index }) => [index, ...groups])).toEqual(
    expected.map((match) => [match.index, ...match]),
  );
}

/** Only a backreference can take exponential time, and the step limit then refuses the search. */
function isRefusedBackreference(source: string, flags: string, text: string): boolean {
  if (!/\\[12k]/.test(source)) return false;
  try {
    Array.from(new Regex(source, flags).findAll(text));
    return false;
  } catch (error) {
    return String(error).includes('10,000,000 steps');
  }
}

describe('the regex engine', () => {
  it("finds the same matches and groups as JavaScript's", () => {
    const texts = fc.string({ unit: fc.constantFrom(...'aaabbAÉé1 -]\n\r\u00a0'), maxLength: 8 });
    fc.assert(
      fc.property(
        patterns,
        fc.constantFrom('u', 'u', 'iu', 'msu', '', 'i'),
        texts,
        (source, flags, text) => {
          fc.pre(builtIn(source, flags) !== undefined);
          fc.pre(!isRefusedBackreference(source, flags, text));
          expectSameMatches(source, flags, text);
        },
      ),
      { numRuns: sampled(10_000, { ci: 500, deep: 2_500 }).length },
    );
  });

  it.each(['.', '😀+', '(.)\\1', '(?<=😀).', '[^a]', 'x*'])(
    'keeps surrogate pairs whole in %s',
    (source) => {
      expectSameMatches(source, 'u', 'a😀😀b');
    },
  );

  it.each(['^(\\w+ *|[ -]+)*$', '(a|aa)+b', '\\s\\p{L}{2,}'])('runs %s on RE2', (source) => {
    expect(compileLinear(parseRegex(source, 'u'))).toBeDefined();
  });

  it.each(['(a*)*b', '(?<!\\w)(a+)+b(?!\\w)'])('backtracks over %s in linear time', (source) => {
    const budget = new StepBudget(0);
    const program = new RegexProgram(parseRegex(source, 'u'));
    const spans = new Backtracker(program, `${'a'.repeat(2_000)} ab`, true, budget).find(0);
    expect(spans?.slice(0, 2)).toEqual([2_001, 2_003]);
    expect(budget.spent).toBeLessThan(2_000 * 40);
  });

  it('scans a very long line with a simple pattern', () => {
    const line = `${'1'.repeat(2_100_000)}Evicted`;
    expect(new Regex('oomkilled|evicted|crashloop', 'iu').test(line)).toBe(true);
  });

  it('hits its step limit on a backreference after nested repeats', () => {
    const regex = new Regex(String.raw`(?<n>[\s\S]*([^]*|){1,})+\k<n>|`, 'u');
    expect(() => [...regex.findAll('aéa\ra1')]).toThrow('10,000,000 steps');
  });

  it('hits its step limit when many matches each scan to the end of the text', () => {
    expect(() => new Regex('a*b|a', 'u').replace('a'.repeat(100_000), () => '')).toThrow(
      '10,000,000 steps',
    );
  });
});

const TEXT = `${'a'.repeat(60)}!`;

/** Runs a line without the engine preloaded, as in a browser. */
function runCold(line: string): { out: string; requested: string[] } {
  const machine = makeMachine({ '/srv/f': `${TEXT}\n` });
  machine.journal.write({ unit: undefined, identifier: 'test', pid: 1, message: TEXT });
  const out = new Sink();
  machine.spawn({
    program: machine.findProgram('bash', '/')!.program,
    argv: ['bash', '-c', line],
    env: { PATH: '/usr/bin:/bin', text: TEXT, re: '(a+)+$' },
    cwd: '/srv',
    streams: [new NullStream(), out, out],
  });
  const engine = loadedModules.get('regex');
  const requested: string[] = [];
  loadedModules.delete('regex');
  for (const name of machine.kernel.runTask(10 * SECOND)) {
    requested.push(name);
    loadedModules.set('regex', engine);
  }
  loadedModules.set('regex', engine);
  return { out: out.text.trim(), requested };
}

describe('programs that use regular expressions', () => {
  it.each([
    ['grep -cE "$re" f', '0'],
    ['grep -cwE "$re" f', '0'],
    ['grep -oP "(?=a)$re|!" f', '!'],
    ['touch $text; grep -rc --include="*a*a*a*a*a*a*a*a*a*a*a*b" a .', ''],
    ['sed -E "s/$re/x/" f', TEXT],
    ['awk -F "$re" "{ print NF, /$re/, gsub(/$re/, 1) }" f', '1 0 0'],
    [`jq -n '$ENV.text | test($ENV.re)'`, 'false'],
    [`jq -nr '$ENV.text | gsub($ENV.re; "")'`, TEXT],
    ['[[ $text =~ $re ]]; echo $?', '1'],
    [String.raw`expr $text : '\(a*\)*b'`, ''],
    ['journalctl -q -t test -g "$re"', ''],
    [`pgrep -cf "$re"; : ${TEXT}`, '0'],
    ['killall -qr "$re"; echo $?', '1'],
    [String.raw`man -k '\(.*\)*@@' 2>/dev/null; echo $?`, '16'],
  ])('load the engine on demand and finish: %s', (line, out) => {
    expect(runCold(line)).toEqual({ out, requested: ['regex'] });
  });

  it('don’t load the engine for globs, or without a pattern', () => {
    expect(runCold('echo *; jq -n 1; expr 1 + 1; journalctl >/dev/null')).toEqual({
      out: 'f\n1\n2',
      requested: [],
    });
  });

  it.each([
    [String.raw`echo 'it is is so' | sed 's/\<\(\w*\) \1\>/\1/'`, 'it is so\n'],
    [String.raw`echo 'a=1 port=80;' | grep -oP '(?<=port=)\d+(?=;)'`, '80\n'],
    [`printf '%2000s' | grep -cE '^ {2000}$'`, '1\n'],
  ])('support features that RE2 lacks: %s', (line, out) => {
    expect(runBash(line)).toEqual({ out, err: '', code: 0 });
  });

  it.each([
    [
      '(a+)+\\1$',
      'regular expression too complex (lab limit: 10,000,000 steps plus 32 per character)',
    ],
    ['((a{999}){999}){999}', 'regular expression too big (lab limit: 100,000 elements)'],
  ])('refuse %s with an error', (pattern, message) => {
    expect(runBash(`echo ${TEXT} | grep -E '${pattern}'`)).toEqual({
      out: '',
      err: `grep: ${message}\n`,
      code: 2,
    });
  });
});
