import { execFile } from 'node:child_process';
import { chmod, stat, writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { once } from 'node:events';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';
import { NotRunning, requestOperation } from '../../../src/operations/control/client.ts';
import type { Progress } from '../../../src/operations/runtime/context.ts';
import { OperationFailed } from '../../../src/operations/runtime/operation-failed.ts';
import { operationNames } from '../../../src/operations/control/protocol.ts';
import { controlConnectionsMax, controlRequestBytesMax, serveControl, type RunOperation } from '../../../src/operations/control/server.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { eventually } from '../../support/wait-for.ts';

const run = promisify(execFile);
const root = process.getuid?.() === 0;
const never = new AbortController().signal;
const status = { job: 'status', arguments: {} } as const;
const quiet = { signal: never, report: () => undefined };

async function serve(runOperation: RunOperation): Promise<string> {
  const path = join(await tempDir(), 'control.sock');
  const server = await serveControl(path, runOperation, { logger: silentLogger });
  onTestFinished(() => server.close());
  return path;
}

/** Sends raw bytes, and returns the server's response. */
async function send(path: string, bytes: string): Promise<string> {
  const socket = connect(path);
  socket.setEncoding('utf8');
  socket.on('error', () => undefined);
  let response = '';
  socket.on('data', (part) => (response += part));
  socket.write(bytes);
  await new Promise<void>((resolve) => socket.once('close', () => resolve()));
  return response;
}

describe('the control socket', () => {
  it('is accessible only to its owner, and replaces a stale socket file', async () => {
    const path = join(await tempDir(), 'control.sock');
    await writeFile(path, 'left over');
    const umask = process.umask(0);
    onTestFinished(() => void process.umask(umask));
    const server = await serveControl(path, async () => 1, { logger: silentLogger });
    expect((await stat(path)).mode & 0o777).toBe(0o600);
    expect(await requestOperation(path, status, quiet)).toBe(1);
    await server.close();
    await expect(requestOperation(path, status, quiet)).rejects.toThrow(NotRunning);
  });

  it('tells another system user to run the command as the owner', async () => {
    const path = await serve(async () => 1);
    // Root can open any socket, so the child process switches to another user.
    if (root) await chmod(join(path, '..'), 0o755);
    else await chmod(path, 0);
    const source = `
      import { requestOperation } from './src/operations/control/client.ts';
      if (process.getuid() === 0) process.setuid(65534);
      await requestOperation(${JSON.stringify(path)}, { job: 'status', arguments: {} }, { signal: new AbortController().signal, report: () => undefined })
        .then(() => console.log('answered'), (error) => console.log(error.code, error.message));`;
    const { stdout } = await run(process.execPath, ['--input-type=module', '--eval', source]);
    expect(stdout).toMatch(/^FORBIDDEN permission denied for .*control\.sock: run the command as the user that runs Starling/);
  });

  it('times out if the node hangs', async () => {
    const path = join(await tempDir(), 'control.sock');
    // Simulate a hung node. The kernel accepts connections even if the listening process is stopped.
    const server = createServer((socket) => void socket.resume());
    await new Promise<void>((resolve) => void server.listen(path, resolve));
    onTestFinished(() => void server.close());
    await expect(requestOperation(path, status, { ...quiet, idleTimeoutMs: 50 })).rejects.toMatchObject({
      code: 'NO_ANSWER',
      message: 'the running node did not respond for 0.05 s: check whether the process, its event log or its database is stuck',
    });
  });

  it('streams progress and then the result', async () => {
    const path = await serve(async (request, { report }) => {
      for (const done of [1, 2]) report({ phase: request.job, done, total: 2, unit: 'steps' });
      return { given: request.arguments };
    });
    const seen: Progress[] = [];
    const result = await requestOperation(
      path,
      { job: 'import', arguments: { follows: '/x' } },
      { signal: never, report: (progress) => seen.push(progress) },
    );
    expect(result).toEqual({ given: { follows: '/x' } });
    expect(seen.map((progress) => progress.done)).toEqual([1, 2]);
  });

  it('passes on a job’s error code and message', async () => {
    const path = await serve(async () => {
      throw new OperationFailed('DIFFERENT', 'the rows differ');
    });
    await expect(requestOperation(path, status, quiet)).rejects.toMatchObject({
      name: 'OperationFailed',
      code: 'DIFFERENT',
      message: 'the rows differ',
    });
  });

  it('cancels the job when the client disconnects', async () => {
    let job: AbortSignal | undefined;
    const path = await serve(async (_, { signal }) => {
      job = signal;
      await once(signal, 'abort');
    });
    const client = new AbortController();
    const rejection = expect(requestOperation(path, status, { signal: client.signal, report: () => undefined })).rejects.toMatchObject({
      code: 'CANCELLED',
    });
    await eventually(() => job, 'the job has begun');
    client.abort();
    await rejection;
    await eventually(() => job?.aborted, 'the job is cancelled');
    await expect(requestOperation(path, status, { signal: client.signal, report: () => undefined })).rejects.toMatchObject({
      code: 'CANCELLED',
    });
  });

  it('cancels running jobs with STOPPING when it closes', async () => {
    const path = join(await tempDir(), 'control.sock');
    let started = false;
    const runOperation: RunOperation = async (_, { signal }) => {
      started = true;
      await once(signal, 'abort');
      signal.throwIfAborted();
    };
    const server = await serveControl(path, runOperation, { logger: silentLogger });
    const rejection = expect(requestOperation(path, status, quiet)).rejects.toMatchObject({ code: 'STOPPING' });
    await eventually(() => started, 'the job has begun');
    await server.close();
    await rejection;
  });

  it.each([
    ['nonsense\n', 'BAD_REQUEST', 'a request must be a JSON object on one line'],
    ['[]\n', 'BAD_REQUEST', 'a request must be a JSON object on one line'],
    ['{}\n', 'UNKNOWN_JOB', `there is no job null: the available jobs are ${operationNames.join(', ')}`],
    ['{"job":"__proto__"}\n', 'UNKNOWN_JOB', `there is no job "__proto__": the available jobs are ${operationNames.join(', ')}`],
    ['{"job":"status","arguments":[]}\n', 'BAD_REQUEST', '"arguments" must be a JSON object'],
    ['x'.repeat(controlRequestBytesMax + 1), 'BAD_REQUEST', 'a request can be at most 65536 bytes'],
  ])('rejects %.60j', async (bytes, code, message) => {
    const path = await serve(async () => 1);
    expect(JSON.parse(await send(path, bytes))).toEqual({ error: { code, message } });
  });

  it('limits the number of connections', async () => {
    const path = await serve(async () => 1);
    const sockets = Array.from({ length: controlConnectionsMax }, () => connect(path));
    for (const socket of sockets) socket.on('error', () => undefined);
    onTestFinished(() => sockets.forEach((socket) => socket.destroy()));
    await Promise.all(sockets.map((socket) => once(socket, 'connect')));
    expect(await send(path, '{"job":"status"}\n')).toBe('');
  });
});
