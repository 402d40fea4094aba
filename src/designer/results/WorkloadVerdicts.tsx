import type { Drill } from '../../../labs/designer/results.ts';
import { runningPlacementsOf } from '../../../labs/designer/running-cluster.ts';
import { SURVIVAL_KEY, SURVIVAL_NAMES, survivalTableOf } from '../../../labs/designer/survival.ts';
import { formatWorkload } from '../../../labs/designer/workloads.ts';
import CodeText from '../../ui/CodeText.tsx';
import TextList from '../TextList.tsx';

export default function WorkloadVerdicts({ drill }: { drill: Drill }) {
  const { columns, rows } = survivalTableOf(drill);
  const running = runningPlacementsOf(drill.workloads).map(
    ({ summary, workload }) => `${formatWorkload(workload)}: ${summary}`,
  );
  return (
    <>
      {columns.length > 0 && (
        <>
          <table class="q-survival" aria-label="What each workload survives">
            <thead>
              <tr>
                {['Workload', ...columns].map((column) => (
                  <th key={column} scope="col">
                    {column}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.map(({ name, verdicts }) => (
                <tr key={name}>
                  <th scope="row">{name}</th>
                  {verdicts.map((verdict, at) => (
                    <td key={at} class={`is-${verdict}`}>
                      {SURVIVAL_NAMES[verdict]}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
          <p class="q-designer-note">
            <CodeText text={SURVIVAL_KEY} />
          </p>
        </>
      )}
      {running.length > 0 && (
        <div>
          <strong>Your running cluster</strong>
          <TextList items={running} />
        </div>
      )}
    </>
  );
}
