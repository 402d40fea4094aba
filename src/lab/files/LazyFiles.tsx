import { useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import type { FilesPaneProps } from './FilesPane.tsx';

/** Downloads the Files pane when it is first shown. */
export default function LazyFiles(props: FilesPaneProps) {
  const pane = useSignal<FunctionComponent<FilesPaneProps> | undefined>(undefined);
  const message = useSignal('Loading…');
  const isShown = props.session.isFilesShown.value;
  useEffect(() => {
    if (!isShown) return;
    import('./FilesPane.tsx').then(
      (module) => (pane.value = module.default),
      () => (message.value = 'Files couldn’t be loaded. Check your connection and reload.'),
    );
  }, [isShown]);
  const Pane = pane.value;
  if (Pane !== undefined) return <Pane {...props} />;
  return isShown ? <p role="status">{message.value}</p> : null;
}
