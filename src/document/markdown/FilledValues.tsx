import type { TextNode } from '../../../labs/host/protocol/lab-file.ts';
import { plural } from '../../ui/plural.ts';

/** A longer list starts closed, so that it doesn't push the runbook off the screen. */
const OPEN_VALUES_MAX = 6;

/** What the lab uses for a runbook's placeholders, variables and host names. */
export default function FilledValues({ values }: Extract<TextNode, { kind: 'values' }>) {
  return (
    <details class="q-md-note q-md-values not-content" open={values.length <= OPEN_VALUES_MAX}>
      <summary>{plural(values.length, 'value')} filled in for this lab</summary>
      <dl>
        {values.map(({ placeholder, value }) => (
          <div key={placeholder}>
            <dt>{placeholder}</dt>
            <dd>{value === '' ? <em>empty</em> : <mark>{value}</mark>}</dd>
          </div>
        ))}
      </dl>
    </details>
  );
}
