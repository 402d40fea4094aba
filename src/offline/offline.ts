/* The footer's offline button. Its implementation is loaded on demand, to keep text pages small. */
import { readOfflineCopy } from './offline-copy.ts';
import type { OfflineControl } from './offline-control.ts';

class Offline extends HTMLElement {
  connectedCallback(): void {
    // These APIs are only available over HTTPS or on localhost.
    if (!('serviceWorker' in navigator) || !('caches' in window)) return;
    this.hidden = false;
    this.querySelector('button')!.addEventListener('click', () => this.#run('toggle'));
    if (readOfflineCopy() !== undefined) this.#run('renew');
  }

  #run(action: keyof OfflineControl): void {
    import('./offline-control.ts').then(
      (module) => new module.OfflineControl(this)[action](),
      () => (this.querySelector('span')!.textContent = 'Check your connection and reload.'),
    );
  }
}

customElements.define('q-offline', Offline);
