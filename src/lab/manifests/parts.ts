import './manifests.css';

export { default as Availability } from './Availability.tsx';
export { default as ManifestBar } from './ManifestBar.tsx';
