import type { TextNode } from '../../../labs/host/protocol/lab-file.ts';
import { plural } from '../../ui/plural.ts';

type ValuesNode = Extract<TextNode, { kind: 'values' }>;

/** A longer list starts closed, so that it doesn't push the runbook off the screen. */
const OPEN_VALUES_MAX = 6;

/** What the lab uses for a runbook's placeholders, variables and host names. */
export default function FilledValues({ values }: ValuesNode) {
  return (
    <details class="q-md-note q-md-values not-content" open={values.length <= OPEN_VALUES_MAX}>
      <summary>{plural(values.length, 'value')} filled in for this lab</summary>
      <dl>
        {values.map((one) => (
          <div key={one.placeholder}>
            <dt>{one.placeholder}</dt>
            <dd>
              <Value {...one} />
            </dd>
          </div>
        ))}
      </dl>
    </details>
  );
}

function Value({ lookup, value }: ValuesNode['values'][number]) {
  if (lookup === undefined) return value === '' ? <em>empty</em> : <mark>{value}</mark>;
  return (
    <>
      <em>looked up with</em> <mark>{lookup.command}</mark>
    </>
  );
}
