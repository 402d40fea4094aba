import CodeText from '../ui/CodeText.tsx';
import DesignPanel from './design/DesignPanel.tsx';
import type { DesignerState } from './designer-state.ts';
import Exports from './export/Exports.tsx';
import Manifests from './manifests/Manifests.tsx';
import Results from './results/Results.tsx';
import RunBar from './results/RunBar.tsx';

export default function App({ state }: { state: DesignerState }) {
  const sides = state.sides.value;
  return (
    <>
      {state.urlError.value !== '' && (
        <p class="q-designer-error" role="alert">
          <strong>This link can’t be read, so the page shows the starting design.</strong>{' '}
          <CodeText text={state.urlError.value} />
        </p>
      )}
      <div class="q-designer-sides">
        {sides.map((side) => (
          <DesignPanel key={side.slot} state={state} side={side} />
        ))}
      </div>
      <Manifests manifests={state.manifests} />
      <RunBar state={state} />
      <Results state={state} />
      <Exports state={state} />
    </>
  );
}
