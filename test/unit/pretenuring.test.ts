import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

const module = new URL('../../src/platform/pretenuring.ts', import.meta.url).href;

/** Keeps a burst of objects alive, and then asks V8 where the same function allocates the next one. */
function afterBurst(setup: string): { isYoung: boolean; hasOriginalFlags: boolean } {
  const program = `
    import { cachedDataVersionTag } from 'node:v8';
    import { stopPretenuring } from '${module}';
    const tag = cachedDataVersionTag();
    let isYoung;
    process.once('exit', () => console.log(JSON.stringify({ isYoung, hasOriginalFlags: cachedDataVersionTag() === tag })));
    ${setup}
    const create = (at) => ({ at, next: null });
    const burst = [];
    %PrepareFunctionForOptimization(create);
    for (let at = 0; at < 500_000; at += 1) burst.push(create(at));
    %OptimizeFunctionOnNextCall(create);
    isYoung = %InYoungGeneration(create(0));`;
  const flags = ['--allow-natives-syntax', '--max-semi-space-size=1', '--input-type=module'];
  return JSON.parse(execFileSync(process.execPath, [...flags, '--eval', program], { encoding: 'utf8' }));
}

test('objects stay in the young generation after a burst, and the compile cache is saved with the original flags', () => {
  expect(afterBurst('')).toEqual({ isYoung: false, hasOriginalFlags: true });
  expect(afterBurst('stopPretenuring();')).toEqual({ isYoung: true, hasOriginalFlags: true });
});
