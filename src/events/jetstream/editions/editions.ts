import type { DraftEdition, LogEditions } from '../../editions.ts';
import { LogUnavailable } from '../../event-log.ts';
import { orUnavailable } from '../api.ts';
import type { LogPorts } from '../edition-log.ts';
import { descriptorSequence, natsStreamOf } from '../message.ts';
import { withRetries } from '../retry.ts';
import type { CurrentEdition } from './current.ts';
import { createDraft, draftConfig } from './draft.ts';
import { findObstacle } from './obstacles.ts';
import { listEditions, removeOthers } from './remove.ts';
import { changeState, createStateStream } from './state.ts';
import { copyRange, settleState } from './switch.ts';

/** Implements `LogEditions` with one NATS stream for each edition. `state.ts` describes the protocol. */
export function createEditions(ports: LogPorts, current: CurrentEdition): LogEditions {
  const { api, space } = ports;

  /** A repeated attempt takes a new number, so no two callers ever write to the same draft. */
  async function begin(): Promise<DraftEdition> {
    const state = await settleState(ports);
    const source = await api.streamInfo(natsStreamOf(space, state.current));
    await createStateStream(ports, source.config);
    // After a power failure, a stream can exist that the state has forgotten.
    const existing = await listEditions(ports);
    const route = { from: state.current, to: Math.max(state.latest, ...existing) + 1 };
    const config = draftConfig(space, route.to, source);
    await changeState(ports, state, { phase: 'drafting', latest: route.to });
    for (const edition of existing) if (edition > state.current) await api.deleteStream(natsStreamOf(space, edition));
    await api.createStream(natsStreamOf(space, route.to), config);
    await copyRange(ports, route, 0, descriptorSequence);
    return createDraft(ports, current, route);
  }

  async function size(): Promise<number> {
    const state = await settleState(ports);
    return (await api.streamInfo(natsStreamOf(space, state.current))).state.bytes;
  }

  return {
    size: () => orUnavailable(withRetries(ports, size)),
    obstacle: () =>
      orUnavailable(withRetries(ports, () => findObstacle(ports))).catch((error: unknown) => {
        if (!(error instanceof LogUnavailable)) throw error;
        return `the event log is unavailable (${error.message}): check that all NATS servers are running`;
      }),
    begin: () => orUnavailable(withRetries(ports, begin)),
    removeOthers: (signal = ports.closing) => orUnavailable(withRetries(ports, () => removeOthers(ports, signal))),
  };
}
