import { activeSpan, inSpan } from '../platform/tracing/active-span.ts';
import type { Span, Tracer } from '../platform/tracing/tracer.ts';
import type { CommandClient } from './command-client.ts';
import type { Command } from './decider.ts';
import type { CommandReply } from './messages.ts';

/** Records a span for each command, which covers all its attempts. */
export function traceCommands(client: CommandClient, tracer: Tracer | undefined): CommandClient {
  if (tracer === undefined) return client;
  const start = ({ type }: Command) => activeSpan()?.startChild(`command ${type}`, { attributes: { 'starling.command.type': type } });
  return {
    send: (userId, command, options) =>
      inSpan(
        start(command),
        () => client.send(userId, command, options),
        (span, { reply }) => recordReplies(span, [reply]),
      ),
    sendAll: (userId, requests) => inSpan(start(requests[0].command), () => client.sendAll(userId, requests), recordReplies),
  };
}

/** Records the first reply that is not an acceptance, or else the last reply. A rejection is a normal outcome and not an error. */
export function recordReplies(span: Span, replies: readonly CommandReply[]): void {
  const reply = replies.find(({ outcome }) => outcome !== 'accepted') ?? replies.at(-1)!;
  span.set({ 'starling.command.outcome': reply.outcome });
  if (reply.outcome === 'accepted') span.set({ 'starling.commit': reply.position.commit, 'starling.command.repeated': reply.repeated });
  else if (reply.outcome === 'rejected') span.set({ 'starling.command.rejection': reply.rejection });
  else span.fail(reply.outcome === 'unavailable' ? reply.reason : reply.outcome);
}
