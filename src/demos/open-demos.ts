/* Everything that a page with figures loads once one of them is near. */
import { closeMenus } from './close-menus.ts';

export { openFigure } from './play/figures.ts';
export { shareDemo } from './share-demo.ts';

/** For load-player.ts. */
export const url: string = import.meta.url;

closeMenus();
