/* Formats the results of `quorate test`: its last lines, JSON, and JUnit XML. */
import { formatFinding } from './read-markdown.ts';
import type { FileResult } from './test-file.ts';

/** A release may add fields, but any other change needs a new version. */
const JSON_VERSION = 1;
/** XML 1.0 has no way to write these, not even as a character reference. */
const NOT_XML = /[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

function count(results: readonly FileResult[]): Record<FileResult['status'], number> {
  const totals = { passed: 0, failed: 0, skipped: 0 };
  for (const { status } of results) totals[status]++;
  return totals;
}

export function formatTotals(results: readonly FileResult[]): string {
  const { failed, passed, skipped } = count(results);
  return `\n${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}\n`;
}

export function formatJson(files: readonly FileResult[]): string {
  return `${JSON.stringify({ version: JSON_VERSION, ...count(files), files }, undefined, 2)}\n`;
}

/** Each file is one test case, so that CI can follow it through edits to its steps. */
export function formatJunit(results: readonly FileResult[]): string {
  const { failed, skipped } = count(results);
  const time = formatTime(results.reduce((sum, { seconds }) => sum + seconds, 0));
  const totals = `name="quorate test" ${time} tests="${results.length}" failures="${failed}" errors="0"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${totals}>`,
    `  <testsuite ${totals} skipped="${skipped}">`,
    ...results.flatMap(formatCase).map((line) => `    ${line}`),
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n');
}

function formatTime(seconds: number): string {
  return `time="${seconds.toFixed(3)}"`;
}

function formatCase(result: FileResult): string[] {
  const { caveat, findings, path, seconds, status, title = path } = result;
  const lines = findings.map((finding) => formatFinding(path, finding));
  const details = escapeXml([...lines, ...(caveat ? [caveat] : [])].join('\n'));
  const error = findings.find(({ severity }) => severity === 'error');
  const reason = escapeXml(error?.message ?? 'It’s a page of text.');
  const file = escapeXml(path);
  const parts = [
    `<testcase classname="${file}" name="${escapeXml(title)}" file="${file}" ${formatTime(seconds)}>`,
  ];
  if (status === 'skipped') parts.push(`  <skipped message="${reason}"/>`);
  if (status === 'failed') parts.push(`  <failure message="${reason}">${details}</failure>`);
  else if (details !== '') parts.push(`  <system-out>${details}</system-out>`);
  return [...parts, '</testcase>'];
}

function escapeXml(text: string): string {
  return text
    .replaceAll(NOT_XML, '\uFFFD')
    .replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
