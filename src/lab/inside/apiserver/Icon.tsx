const CROSS = 'm5 5 6 6m0-6-6 6';

const paths = {
  idle: 'M5 8h6',
  waiting: 'M8 4.5V8l2.5 1.5',
  passed: 'm4.5 8.5 2.5 2.5 4.5-5.5',
  denied: 'm3 13 10-10',
  failed: CROSS,
  ignored: CROSS,
};

/** A state's symbol, in the colour of the text beside it. */
export default function Icon({ name }: { name: keyof typeof paths }) {
  return (
    <svg class="q-state-icon" viewBox="0 0 16 16" aria-hidden="true">
      <circle cx="8" cy="8" r="7.25" />
      <path d={paths[name]} />
    </svg>
  );
}
