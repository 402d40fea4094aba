import { proveCauseShard } from './causes.ts';

proveCauseShard(3);
