import { once } from 'node:events';
import { finished, PassThrough } from 'node:stream';
import { createConnectionLimit } from '../../../gateway/connection-limit.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Routes } from '../../../gateway/http/server.ts';
import { shareOf, type Siblings } from '../../../gateway/siblings.ts';
import { limits } from '../../../config/limits.ts';
import { route, type Call, type Route } from '../route.ts';
import { MastodonError } from '../transport/errors.ts';
import { openStream, parseStream, requiredStreamScope, streamKinds } from './streams.ts';

/** Streaming over server-sent events, with one stream per request. Streams are aborted when `app` closes, or they would block shutdown. */
export function eventStreamRoutes(app: Parameters<Routes>[0], siblings?: Siblings): Route[] {
  const admit = createConnectionLimit('event streams', limits.appStreamsPerUserMax, siblings);
  const open = new Set<AbortController>();
  app.addHook('preClose', async () => open.forEach((controller) => controller.abort()));
  const serve = (kind: string) => async (call: Call) => {
    // A pipelined response gets no event when the client disconnects, so it would be counted forever.
    if (call.reply.raw.socket === null) throw new MastodonError(400, 'Streaming requests cannot be pipelined. Use a separate connection.');
    if (open.size >= shareOf(limits.socketsMax, siblings)) throw new MastodonError(503, 'Too many streams are open. Try again.');
    const controller = new AbortController();
    open.add(controller);
    finished(call.reply.raw, () => {
      open.delete(controller);
      controller.abort();
    });
    if (!(await admit(viewerOf(call.context), once(controller.signal, 'abort'))))
      throw new MastodonError(429, `You can have at most ${limits.appStreamsPerUserMax} streams open. Close one first.`);
    return sendEvents(kind, call, controller);
  };
  return [
    route('GET streaming/health', null, ({ reply }) => reply.type('text/plain; charset=utf-8').send('OK')),
    ...streamKinds.map((kind): Route => ({
      ...route(`GET streaming/${kind.replaceAll(':', '/')}`, requiredStreamScope(kind), serve(kind)),
      isLongLived: true,
    })),
  ];
}

async function sendEvents(kind: string, { context, params, reply }: Call, controller: AbortController): Promise<Call['reply']> {
  const { clock, sessions } = context.services;
  const { signal } = controller;
  const body = new PassThrough();
  const drained = async () => void (await once(body, 'drain', { signal }).catch(() => undefined));
  await openStream(parseStream(kind, params), {
    context,
    signal,
    whenWritable: () => (body.writableNeedDrain ? drained() : undefined),
    send: (event, payload) => void body.write(`event: ${event}\ndata: ${payload}\n\n`),
    fail: () => controller.abort(),
  });

  async function keepOpen(): Promise<void> {
    const unwatchSession = sessions.onEnd(context.session!, () => controller.abort());
    while (!signal.aborted) {
      if (!body.writableNeedDrain) body.write(':thump\n');
      await clock.sleep(limits.socketPingMs, signal);
    }
    unwatchSession();
    if (body.writableNeedDrain) reply.raw.destroy();
    else body.end();
  }
  void keepOpen();
  // Disable nginx's response buffering, which would delay events.
  return reply.type('text/event-stream').header('x-accel-buffering', 'no').send(body);
}
