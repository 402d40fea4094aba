// The output of `npm run test:lab`, for a lab's author: one line for each test, and the failures
// last, grouped by their reason. An unexpected error is printed in full.
import { basename } from 'node:path';

/** These tests are about the page, and all others are about the lab. */
const ofPages = /chapters\.full\.test/;
const inLessonFolder = /\/labs\/lessons\/[^/]+\/[^/]+$/;

/** @implements {import('vitest/node').Reporter} */
export default class LabReport {
  #passed = 0;
  /** @type {{ title: string, reason: string }[]} */
  #failures = [];

  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const { state, errors = [] } = test.result();
    if (state === 'skipped' || (state === 'passed' && isAboutCourse(test))) return;
    const title = `${subjectOf(test)} ${test.name}`;
    if (state === 'passed') {
      this.#passed += 1;
      console.log(`✓ ${title}`);
    } else this.#failures.push({ title, reason: errors.map(describeError).join('\n') });
  }

  /**
   * @param {readonly import('vitest/node').TestModule[]} modules
   * @param {readonly object[]} loose  errors outside of any test
   */
  onTestRunEnd(modules, loose) {
    printFailures(this.#failures);
    const errors = [...modules.flatMap((module) => module.errors()), ...loose];
    for (const error of errors) console.log(`✗ ${describeError(error)}`);
    console.log(`\n${this.#passed} passed, ${this.#failures.length + errors.length} failed`);
  }
}

/**
 * One mistake fails several tests. A reason that only adds lines to another is the same mistake.
 * @param {readonly { title: string, reason: string }[]} failures
 */
function printFailures(failures) {
  const reasons = failures.map(({ reason }) => reason).sort((a, b) => a.length - b.length);
  const groups = Map.groupBy(failures, ({ reason }) =>
    reasons.find((shorter) => `${reason}\n`.startsWith(`${shorter}\n`)),
  );
  for (const [reason, group] of groups) {
    for (const { title } of group) console.log(`✗ ${title}`);
    console.log(indent(reason));
  }
}

/**
 * A test that expects an empty string gets a description of the fault, which needs no stack trace.
 * @param {import('vitest').TestError} error
 */
export function describeError({ message, diff, stack = '', actual, expected }) {
  if (expected === '' && typeof actual === 'string') return actual;
  // The first lines are the message, and most others the test runner's.
  const places = stack
    .split('\n')
    .filter((line) => /^ +at (?!.*node(?:_modules|:)).*:\d+/.test(line));
  return [message, ...places, diff].filter(Boolean).join('\n');
}

/** @param {import('vitest/node').TestCase} test */
function isAboutCourse({ module: { moduleId }, parent }) {
  return parent.type !== 'suite' && !inLessonFolder.test(moduleId) && !moduleId.includes('/tasks/');
}

/** @param {import('vitest/node').TestCase} test */
function subjectOf({ module, parent }) {
  if (module.moduleId.includes('/incidents/')) return `${parent.name}:`;
  if (inLessonFolder.test(module.moduleId)) return `${basename(module.moduleId)}:`;
  return ofPages.test(module.moduleId) ? 'The page' : 'The lab';
}

function indent(text) {
  return text.replace(/^(?=.)/gm, '    ');
}
