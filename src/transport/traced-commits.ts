import { isRecord } from '../platform/json.ts';
import { tracedCommitsSubject } from './subjects.ts';
import type { Stop, Transport } from './transport.ts';

// The log stores no trace context, so actors tell the projections which commits belong to a trace. If such a message is lost, the trace
// only lacks its projection spans.

export interface TracedCommit {
  readonly commit: number;
  readonly traceparent: string;
}

interface Ports {
  readonly transport: Transport;
  readonly space: string;
}

export function publishTracedCommit({ transport, space }: Ports, { commit, traceparent }: TracedCommit): void {
  transport.publish(tracedCommitsSubject(space), { type: 'TracedCommit', format: 1, body: { commit }, traceparent });
}

export function subscribeTracedCommits({ transport, space }: Ports, handler: (traced: TracedCommit) => void): Promise<Stop> {
  return transport.subscribe(tracedCommitsSubject(space), ({ type, body, traceparent }) => {
    if (type === 'TracedCommit' && isRecord(body) && typeof body['commit'] === 'number' && typeof traceparent === 'string')
      handler({ commit: body['commit'], traceparent });
  });
}
