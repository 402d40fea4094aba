/** A figure's menu is a `details`, which by itself closes only from its own button. */
export function closeMenus(): void {
  const findOpen = (): HTMLDetailsElement | null => document.querySelector('.q-figure-menu[open]');
  const close = (menu: HTMLDetailsElement): void => {
    if (menu.contains(document.activeElement)) menu.querySelector('summary')!.focus();
    menu.open = false;
  };
  const closeIfLeft = ({ target }: Event): void => {
    const menu = findOpen();
    if (menu && !menu.contains(target as Node)) menu.open = false;
  };

  addEventListener('pointerdown', closeIfLeft);
  addEventListener('focusin', closeIfLeft);
  addEventListener('click', ({ target }) => {
    const menu = findOpen();
    if (menu && (target as Element).closest('[data-tool]')) close(menu);
  });
  addEventListener('keydown', ({ key }) => {
    const menu = findOpen();
    if (menu && key === 'Escape') close(menu);
  });
}
