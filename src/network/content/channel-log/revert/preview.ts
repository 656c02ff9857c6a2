import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { actionOf } from '../entry.ts';
import type { Subject, SubjectKind } from '../events.ts';
import { planStep, type Request, type Step } from './plan.ts';
import { findNextBatch, readHistories, type Batch } from './queries.ts';
import { prepareSteps, type Prepared } from './steps.ts';

export interface RevertPreview {
  readonly changes: readonly PlannedChanges[];
  readonly isComplete: boolean;
}

export interface PlannedChanges {
  readonly action: ReturnType<typeof actionOf>;
  readonly count: number;
  /** The members concerned, or the authors of the posts. */
  readonly userIds: readonly UserId[];
}

interface Change {
  readonly action: PlannedChanges['action'];
  readonly userId: UserId | null;
}

type PlannedRevert = Omit<Request, 'place'> & { readonly channelId: UserId };

/** Plans a revert that would begin now, and sends nothing. */
export async function previewRevert(services: NetworkServices, planned: PlannedRevert): Promise<RevertPreview> {
  const revert = { ...planned, id: 'preview', place: String(Number.MAX_SAFE_INTEGER) };
  const changes: Change[] = [];
  let cursor: Subject | null = null;
  let batch: Batch | undefined;
  for (let seen = 0; (batch = await findNextBatch(services.database, { ...revert, cursor })); seen += batch.targetIds.length) {
    if (seen >= limits.revertPreviewItemsMax) break;
    const { kind, targetIds } = batch;
    const histories = await readHistories(services.database, revert.channelId, batch);
    const steps = targetIds.map((id) => planStep(id, histories.get(id) ?? [], revert)).filter((step) => typeof step !== 'string');
    // Preparing a picture would claim its files.
    const prepared = kind === 'PICTURE' ? [] : await prepareSteps(services, revert, kind, steps);
    changes.push(...steps.flatMap((step, index) => toChange(kind, step, prepared[index])));
    cursor = { kind, targetId: targetIds.at(-1)! };
  }
  const groups = [...Map.groupBy(changes, ({ action }) => action)].map(([, alike]): PlannedChanges => ({
    action: alike[0]!.action,
    count: alike.length,
    userIds: [...new Set(alike.flatMap(({ userId }) => userId ?? []))].slice(0, limits.revertPreviewUsersMax),
  }));
  return { changes: groups, isComplete: batch === undefined };
}

function toChange(kind: SubjectKind, { first, last }: Step, prepared: Prepared | undefined): Change | [] {
  if (typeof prepared === 'string') return [];
  const role = prepared?.command.type === 'RevertChannelRole' ? prepared.command : undefined;
  const before = role?.isMember && last.after !== 'MANAGER' ? 'MEMBER' : last.after;
  return { action: actionOf({ kind, before, after: role?.role ?? first.before }), userId: last.userId };
}
