import type { Kind, KubeObject } from '../../api/index.ts';
import type { WatchCache } from '../watch/cache.ts';

export type CacheOf = <T extends KubeObject>(kind: Kind<T>) => WatchCache;
