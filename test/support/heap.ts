import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** Measures live memory. It collects twice, because buffers released by the first collection are only accounted for after the second. */
export function memoryAfterCollection(): NodeJS.MemoryUsage {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  collect();
  collect();
  return process.memoryUsage();
}
