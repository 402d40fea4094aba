import { PROMPT_MAX } from '../../labs/shell/bash/prompt.ts';
import { expect, test } from 'vitest';
import { COPY_BYTES_MAX } from '../../labs/cluster/api/json-patch.ts';
import { DEPTH_MAX as YAML_DEPTH_MAX } from '../../labs/cluster/encoding/yaml/scanner.ts';
import { VALUES_MAX } from '../../labs/cluster/encoding/yaml/value.ts';
import * as cpu from '../../labs/cluster/kernel/cpu.ts';
import * as sizes from '../../labs/cluster/kernel/limits.ts';
import { EXPANDED_MAX } from '../../labs/cluster/kubelet/environment.ts';
import { LOG_MAX } from '../../labs/cluster/kubelet/runtime/cri-log-stream.ts';
import * as files from '../../labs/cluster/machine/file-limits.ts';
import { JOURNAL_CAPACITY } from '../../labs/cluster/machine/journal.ts';
import { INPUT_CAPACITY, LINE_CAPACITY } from '../../labs/cluster/machine/line-discipline.ts';
import { NESTING_MAX } from '../../labs/shell/bash/shell.ts';
import { EDITS_MAX } from '../../labs/shell/coreutils/compare-lines.ts';
import { BUFFERED_MAX_MIB } from '../../labs/shell/buffered-input.ts';
import { LAB_MEMORY_MAX, VARIABLES_MAX } from '../../labs/shell/memory.ts';
import { PRECISION_MAX } from '../../labs/shell/number-format.ts';
import { OPEN_FILES_MAX } from '../../labs/shell/open.ts';
import { INPUTS_KEPT } from '../../labs/host/protocol/protocol.ts';
import { URL_LENGTH_MAX } from '../../src/lab/session/records/lab-link.ts';
import { readPageSource } from '../../src/curriculum/page-files.ts';

const page = readPageSource('limits');

/** Each limit in the code, keyed by the start of its table row on the limits page. */
const limits = {
  'Work before the clock advances': cpu.BURST_WORK,
  'Work at full speed': cpu.FULL_SPEED_WORK,
  'Work in one operation': cpu.OPERATION_WORK_MAX,
  'One string': sizes.STRING_MAX,
  'Input that one program': BUFFERED_MAX_MIB * sizes.MIB,
  'Variables of one': VARIABLES_MAX,
  'Variables and input': LAB_MEMORY_MAX,
  'Words, lines': sizes.ITEMS_MAX,
  'Processes on': sizes.PROCESSES_MAX,
  'Open files': OPEN_FILES_MAX,
  'Nested shell': NESTING_MAX,
  'Nesting in `jq`': sizes.DEPTH_MAX,
  'Decimal places': PRECISION_MAX,
  'One file': files.FILE_MAX,
  'All files': files.STORED_MAX,
  'Files and directories': files.FILES_MAX,
  'Characters in a path': files.PATH_MAX,
  'Changed lines': EDITS_MAX,
  'Nesting in YAML': YAML_DEPTH_MAX,
  'Values in a YAML': VALUES_MAX,
  'Data copied': COPY_BYTES_MAX,
  'Characters in the prompt': PROMPT_MAX,
  "A container's": EXPANDED_MAX,
  'One paste': INPUT_CAPACITY,
  'Characters in a line': LINE_CAPACITY,
  'One container log': LOG_MAX,
  'Journal, per host': JOURNAL_CAPACITY,
  'Saved inputs': INPUTS_KEPT,
  'Characters in a link': URL_LENGTH_MAX,
};

test.each(Object.entries(limits))(
  'the limits page gives the same value as the code for "%s"',
  (label, limit) => {
    const row = page.split('\n').find((line) => line.startsWith(`| ${label}`));
    const cell = row?.split('|')[2] ?? '';
    expect(parseInt(cell.replaceAll(',', '')) * (cell.includes('MiB') ? sizes.MIB : 1)).toBe(limit);
  },
);

test('the limits page states the slowdown', () => {
  expect(page).toContain(`${cpu.SLOWDOWN} times slower`);
});
