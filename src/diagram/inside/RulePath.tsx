import './rule-path.css';
import type { RulesDiagram } from '../../../labs/host/protocol/protocol.ts';
import InlineIcon from '../InlineIcon.tsx';
import type { Progress } from './InsideDiagram.tsx';

/** The chains that a packet passes, in order, with the rule that applies at the current one. */
export default function RulePath(props: RulesDiagram & Progress) {
  const { ageUs, at, isLast, missing, node, proxy, stages } = props;
  const line = isLast ? stages.findLast((one) => one.line)?.line : stages[at - 1]?.line;
  const seconds = Math.round(ageUs / 1_000_000);
  const age = seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
  return (
    <div class="q-rules">
      <p>
        <span>
          <InlineIcon name="rules" />
          In the kernel of <code>{node}</code>, rules last changed {age} earlier
        </span>
        <span class="q-tile" data-tone={proxy === 'running' ? 'component' : 'down'}>
          <span>
            <InlineIcon name="kube-proxy" />
            kube-proxy is {proxy}
          </span>
        </span>
      </p>
      <ol>
        {stages.map(({ boxes, name }, index) => (
          <li key={name} data-current={(!isLast && at === index + 1) || undefined}>
            <small>{name}</small>
            <div>
              {(index < at ? boxes : boxes.slice(0, 1)).map(({ detail, isUnused, title, tone }) => (
                <span
                  key={title}
                  class={isUnused ? 'q-tile is-unused' : 'q-tile'}
                  data-tone={index >= at ? 'empty' : (tone ?? (isUnused ? 'empty' : 'component'))}
                >
                  {index < at && <b>{title}</b>} {index < at && <small>{detail}</small>}
                  {index < at && isUnused && <span class="q-unseen"> (not picked)</span>}
                </span>
              ))}
            </div>
          </li>
        ))}
      </ol>
      {missing.length > 0 && (
        <p class="q-rules-missing">
          Ready in the API, but not in these rules: {missing.slice(0, 4).join(', ')}
          {missing.length > 4 && ` and ${missing.length - 4} more`}
        </p>
      )}
      <p class="q-rule-line">
        {line && <code>{line.replace(/ -m comment --comment "[^"]*"/, '')}</code>}
      </p>
    </div>
  );
}
