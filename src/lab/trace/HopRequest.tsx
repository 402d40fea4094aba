import type { TraceHop } from '../../../labs/host/protocol/protocol.ts';

interface Props {
  hop: TraceHop;
  onOpen: () => void;
}

/** A hop's first request, shortened to fit the bar. It expands to the requests in full. */
export default function HopRequest({ hop: { requests, text }, onOpen }: Props) {
  const [first] = requests;
  if (first === undefined) return null;
  return (
    <details
      onKeyDown={(event) => {
        if (event.key === 'Escape') event.currentTarget.open = false;
      }}
    >
      <summary title="Show the full request" onClick={onOpen}>
        {first.replace(/\?\S*/, '').replace(/ \/\S+\/(?=\S)/, ' …/')}
      </summary>
      <div>
        {text}
        <pre>{requests.join('\n')}</pre>
      </div>
    </details>
  );
}
