/**
 * What the labs of Essentials share. Each is a kubeadm cluster that runs one small application, the
 * shop in `shop.ts`, and each step is a checklist. `tasks.ts` has the conditions that several of
 * them use, and `steps.ts` the text.
 */
export type { Task } from '../checklists/index.ts';
export * from '../checklists/tasks.ts';
export { countShopPods, hasShop, isSpread, shopChecklists, withShop } from './shop.ts';
export * from './tasks.ts';
