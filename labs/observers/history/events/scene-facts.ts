export { componentsOf } from '../../account/components.ts';
