import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { startErasingNode, type ErasingNode } from '../support/erasure/erasing-node.ts';
import { beginScenario } from '../support/erasure/scenario.ts';
import { freshData } from '../support/fresh-data.ts';
import { isRunning, postgresPidOf } from '../support/postgres-of.ts';
import { sized } from '../support/soak.ts';
import { launchStarling } from '../support/starling-process.ts';
import { eventually } from '../support/wait-for.ts';

const options = { timeout: 900_000, tags: 'costly' };
const interrupted = { runningSince: null, warnings: [expect.stringContaining('was interrupted: run "starling erase" again')] };

async function start(): Promise<ErasingNode> {
  const node = await startErasingNode({ dataDirectory: await freshData('erase') });
  onTestFinished(() => node.remove());
  return node;
}

/** Also kills the backends, which would otherwise finish their statements. */
async function killPostgres({ dataDirectory }: ErasingNode): Promise<void> {
  const pid = (await postgresPidOf(dataDirectory))!;
  // A suspended server neither starts nor reaps children, so their pids stay valid.
  process.kill(pid, 'SIGSTOP');
  await eventually(async () => (await readFile(`/proc/${pid}/stat`, 'utf8')).includes(') T '), 'PostgreSQL is suspended');
  const children = (await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8')).match(/\d+/g)!.map(Number);
  for (const each of [...children, pid]) process.kill(each, 'SIGKILL');
  await eventually(async () => !(await isRunning(pid)), 'PostgreSQL has ended');
}

// Only a running node can list the phases, so each case takes every third of them.
test.for([1, 2, 3])('after kill -9 in any phase, nothing is lost and the next erasure completes (%i of 3)', options, async (part) => {
  const node = await start();
  const phases = await node.listPhases();
  expect(phases).toEqual(expect.arrayContaining(['copying the log', 'switching to the copy', 'cleaning PostgreSQL']));
  for (const [at, phase] of [...phases.entries()].filter(([index]) => index % 3 === part - 1))
    for (const withPostgres of sized([at % 2 === 0], { soak: [false, true] })) {
      const scenario = await beginScenario(node);
      try {
        const error = await node.interrupt(phase, async () => {
          if (withPostgres) await killPostgres(node);
          await node.process.kill();
        });
        expect(error).toMatchObject({ code: 'CONNECTION_LOST' });
        await node.restart();
        await expect.poll(() => node.status()).toMatchObject(interrupted);
        await scenario.eraseAndCheck();
      } catch (cause) {
        throw new Error(`failed after a kill in the phase "${phase}" (with PostgreSQL: ${withPostgres})`, { cause });
      }
    }
});

test('if only PostgreSQL is killed, the erasure fails and says why, and the next one completes', options, async () => {
  const node = await start();
  const phases = await sized(async () => ['rebuilding the tables', 'deleting the old log'], { soak: () => node.listPhases() })();
  for (const phase of phases) {
    const scenario = await beginScenario(node);
    const error = await node.interrupt(phase, () => killPostgres(node));
    expect(error?.message, phase).toMatch(/PostgreSQL.*again/);
    await node.ready();
    expect((await node.status()).warnings, phase).toEqual([expect.stringMatching(/failed.*PostgreSQL|was interrupted/)]);
    await scenario.eraseAndCheck();
  }
});

test('a shutdown cancels an erasure, and the command erases the stopped server even after being killed', options, async () => {
  const node = await start();
  const scenario = await beginScenario(node, { writeTo: [] });
  expect(await node.interrupt('checking the copy', async () => node.process.signal('SIGTERM'))).toMatchObject({ code: 'STOPPING' });
  expect(await node.process.ended).toBe(0);

  const killed = launchStarling(['erase', '--grace', '0', '--data', node.dataDirectory]);
  await eventually(() => killed.output().includes('checking the copy'), 'the copy has been checked', 60_000, 1);
  killed.child.kill('SIGKILL');
  expect(await killed.ended).toBe('SIGKILL');
  expect(killed.output()).not.toContain('Erased');

  expect(await node.succeed('erase', '--grace', '0')).toMatch(/Erased the content of \d+ events and 1 image/);
  expect(await postgresPidOf(node.dataDirectory)).toBeUndefined();
  await node.restart();
  await scenario.expectErased();
});
