import * as fc from 'fast-check';
import { seed } from './seeds.ts';

// By default, fast-check picks a new seed for every run.
fc.configureGlobal({ seed });

export { fc };
