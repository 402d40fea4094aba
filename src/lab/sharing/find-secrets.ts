/* Finds the Secrets that a record would reveal. It matches text, so it can't find every one. */
import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { TypedLine } from '../session/records/typed-line.ts';
import { codeSpan } from '../../ui/code-span.ts';

/** These match block YAML, flow YAML and JSON, also inside a quoted shell argument. */
const KIND = /\bkind\\?["']? *: *\\?["']?Secret(?![\w-])/;
const VALUES = /(?:\b|\\n)(?:data|stringData)\\?["']? *:/;
/** A schema can describe Secrets without holding any. */
const DEFINITION = /^kind: *CustomResourceDefinition\b/m;
const WRITE = String.raw`\b(?:create|patch|edit)\s+(?:-\S+\s+(?:[^\s-]\S*\s+)?){0,4}secrets?\b`;
/** It doesn't require `kubectl`, which many people type as `k`. */
const TYPED_COMMAND = new RegExp(WRITE);
const SCRIPT_COMMAND = new RegExp(String.raw`\bkubectl\s.{0,200}?${WRITE}`);

/** Says where each Secret is, with `code` in backticks. The values aren't included. */
export function findSecrets(inputs: readonly RecordedInput[]): string[] {
  const places = new Set<string>();
  const keysByTerminal = new Map<string, string>();
  const typedOn = (host: string): string => `A command that you typed on ${host}`;
  for (const { input, results = [] } of inputs) {
    // Every version of a file counts, because the record keeps them all.
    if (input.type === 'write-file' && (hasSecret(input.text) || SCRIPT_COMMAND.test(input.text))) {
      places.add(`The file ${codeSpan(input.path)}`);
    }
    if (input.type === 'http' && input.body && /\/secrets\b/.test(input.path)) {
      places.add('An API request from outside the lab');
    }
    if (input.type === 'type') {
      keysByTerminal.set(input.terminal, (keysByTerminal.get(input.terminal) ?? '') + input.text);
    }
    // Only the result has a line as it was after Tab completion.
    for (const { line, machine } of results) {
      if (TYPED_COMMAND.test(line)) places.add(typedOn(machine));
    }
  }
  for (const [terminal, keys] of keysByTerminal) {
    // The raw keys also have the lines that were erased or cancelled.
    const texts = [keys, new TypedLine().type(`${keys}\r`).join('\n')];
    if (texts.some((text) => TYPED_COMMAND.test(text) || (KIND.test(text) && VALUES.test(text)))) {
      places.add(typedOn(terminal));
    }
  }
  return [...places];
}

function hasSecret(text: string): boolean {
  return text
    .split(/^---/m)
    .some((document) => KIND.test(document) && VALUES.test(document) && !DEFINITION.test(document));
}
