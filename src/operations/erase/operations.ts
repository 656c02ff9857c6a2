import { limits } from '../../config/limits.ts';
import { readSchedule, setSchedule } from '../../network/instance/erasure/schedule.ts';
import type { Node } from '../../node/node.ts';
import { defineOperation, integerArg, optional, requireReadSide } from '../runtime/operation.ts';
import { readErasureStatus } from '../../node/findings/erasure-status.ts';
import { requireEditions } from './preconditions.ts';
import { previewErasure } from './preview.ts';
import { erase } from './run.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';

const periodArg = (min: number) => optional(integerArg(min, min, limits.erasurePeriodMsMax));

const graceOf = async ({ log }: Node, graceMs: number | undefined): Promise<number> => graceMs ?? (await readSchedule(log)).graceMs;

export const eraseOperation = defineOperation('erase', { graceMs: periodArg(0) }, async (node, { graceMs }, operation) =>
  erase(node, { graceMs: await graceOf(node, graceMs), operation }),
);

export const previewErasureOperation = defineOperation('preview-erasure', { graceMs: periodArg(0) }, async (node, { graceMs }, operation) =>
  previewErasure(node, await graceOf(node, graceMs), operation),
);

/** Without `intervalMs`, turns the schedule off. */
export const scheduleErasureOperation = defineOperation(
  'schedule-erasure',
  { intervalMs: periodArg(limits.erasureIntervalMsMin), graceMs: periodArg(0) },
  async (node, { intervalMs, graceMs }) => {
    const ports = { ...node, ...requireReadSide(node) };
    requireEditions(node.log);
    await setSchedule(systemStreamsOf(node), intervalMs ?? null, await graceOf(node, graceMs));
    return readErasureStatus(ports);
  },
);
