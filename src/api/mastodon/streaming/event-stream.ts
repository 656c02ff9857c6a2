import { once } from 'node:events';
import { finished, PassThrough } from 'node:stream';
import { createConnectionLimit } from '../../../gateway/connection-limit.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Routes } from '../../../gateway/http/server.ts';
import { shareOf } from '../../../gateway/siblings.ts';
import type { Siblings } from '../../../gateway/siblings.ts';
import { limits } from '../../../config/limits.ts';
import { route } from '../route.ts';
import type { Call, Route } from '../route.ts';
import { Refusal } from '../transport/refusal.ts';
import { openStream, parseStream, scopeOfStream, streamKinds } from './streams.ts';

/** Streaming by server-sent events: one stream a request. They end with `app`, which would otherwise wait for them. */
export function eventStreamRoutes(app: Parameters<Routes>[0], siblings?: Siblings): Route[] {
  const admit = createConnectionLimit('event streams', limits.appStreamsPerUserMax, siblings);
  const open = new Set<AbortController>();
  app.addHook('preClose', async () => open.forEach((ending) => ending.abort()));
  const serve = (kind: string) => async (call: Call) => {
    // A pipelined response is never told that the client has gone, so it would be counted forever.
    if (call.reply.raw.socket === null) throw new Refusal(400, 'A stream needs a connection of its own.');
    if (open.size >= shareOf(limits.socketsMax, siblings)) throw new Refusal(503, 'Too many streams are open. Try again.');
    const ending = new AbortController();
    open.add(ending);
    finished(call.reply.raw, () => {
      open.delete(ending);
      ending.abort();
    });
    if (!(await admit(viewerOf(call.context), once(ending.signal, 'abort'))))
      throw new Refusal(429, `You can have at most ${limits.appStreamsPerUserMax} streams open. Close one first.`);
    return sendEvents(kind, call, ending);
  };
  return [
    route('GET streaming/health', null, ({ reply }) => reply.type('text/plain; charset=utf-8').send('OK')),
    ...streamKinds.map((kind): Route => ({
      ...route(`GET streaming/${kind.replaceAll(':', '/')}`, scopeOfStream(kind), serve(kind)),
      lasting: true,
    })),
  ];
}

async function sendEvents(kind: string, { context, params, reply }: Call, ending: AbortController): Promise<Call['reply']> {
  const { clock, sessions } = context.services;
  const { signal } = ending;
  const body = new PassThrough();
  const drained = async () => void (await once(body, 'drain', { signal }).catch(() => undefined));
  await openStream(parseStream(kind, params), {
    context,
    signal,
    whenWritable: () => (body.writableNeedDrain ? drained() : undefined),
    send: (event, payload) => void body.write(`event: ${event}\ndata: ${payload}\n\n`),
    fail: () => ending.abort(),
  });

  async function keepOpen(): Promise<void> {
    const forgetSession = sessions.onEnd(context.session!, () => ending.abort());
    while (!signal.aborted) {
      if (!body.writableNeedDrain) body.write(':thump\n');
      await clock.sleep(limits.socketPingMs, signal);
    }
    forgetSession();
    if (body.writableNeedDrain) reply.raw.destroy();
    else body.end();
  }
  void keepOpen();
  // nginx would hold the events back.
  return reply.type('text/event-stream').header('x-accel-buffering', 'no').send(body);
}
