import { h, render } from 'preact';
import { acceptFileDrops } from '../ui/file-drop.ts';
import { fromDrop } from '../lab/manifests/dropped-files.ts';
import App from './App.tsx';
import { DesignerState } from './designer-state.ts';

export function openDesigner(root: HTMLElement): void {
  const state = new DesignerState();
  addEventListener('popstate', () => state.readUrl());
  acceptFileDrops(root, (_, transfer) => void state.manifests.add(fromDrop(transfer)));
  root.replaceChildren();
  render(h(App, { state }), root);
}
