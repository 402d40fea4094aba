import { isReaderMode } from './reader-mode.ts';

export default function ReaderModeSwitch() {
  return (
    <label>
      <input
        type="checkbox"
        checked={isReaderMode.value}
        onChange={(event) => {
          isReaderMode.value = event.currentTarget.checked;
        }}
      />
      Terminal screen reader mode
    </label>
  );
}
