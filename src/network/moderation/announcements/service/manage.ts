import { limits } from '../../../../config/limits.ts';
import { idFromCommand, newCommandId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { apiError, retryAfterMs } from '../../../../gateway/errors.ts';
import { parseClientCommandId } from '../../../../gateway/send-command.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { parseText } from '../../../instance/about/text-input.ts';
import { rethrowAsApiError } from '../../../model/settings/append-failure.ts';
import type { Context } from '../../../model/context.ts';
import { waitForPosition } from '../../../model/read-your-writes.ts';
import { fail, type Failure, type IdempotentInput, type Result } from '../../../model/result.ts';
import { appendSystemEvent } from '../../../model/settings/system-stream.ts';
import { requireCurrentModerator } from '../../cases/service/access.ts';
import {
  announcementStream,
  parseAnnouncementId,
  type AnnouncementId,
  type AnnouncementRemoved,
  type AnnouncementSaved,
} from '../events.ts';
import { findAnnouncement, readCurrentAnnouncements, type Announcement } from '../queries.ts';

interface ContentInput {
  readonly text: string;
  /** Milliseconds since the epoch. */
  readonly endsAt?: number | null;
}

export interface EditAnnouncementInput extends ContentInput {
  readonly id: string;
  readonly revision: number;
}

export type AnnouncementResult = Result<{ readonly id: AnnouncementId }>;

type Content = Required<ContentInput>;
type Decision = AnnouncementSaved | AnnouncementRemoved | Failure | 'unchanged';

/** An attempt fails only if another change succeeded in the meantime. */
const attemptsMax = 20;

const notFound = fail('announcement-not-found', 'id');

export async function publishAnnouncement(context: Context, input: ContentInput & IdempotentInput): Promise<AnnouncementResult> {
  const by = await requireCurrentModerator(context);
  const content = parseContent(input);
  const { commandId = newCommandId(context.services.random) } = parseClientCommandId(input.commandId);
  const announcementId = idFromCommand(by, commandId) as AnnouncementId;
  const result = await change(context, announcementId, async (found) => {
    if (found === undefined) return validate(context, { type: 'AnnouncementSaved', announcementId, by, revision: 1, ...content });
    return found.removed || found.revision > 1 || hasContent(found, content) ? 'unchanged' : fail('command-id-reused', 'commandId');
  });
  return { ...result, commandId };
}

export async function editAnnouncement(context: Context, input: EditAnnouncementInput): Promise<AnnouncementResult> {
  const by = await requireCurrentModerator(context);
  const content = parseContent(input);
  return change(context, parseAnnouncementId(input.id), async (found) => {
    if (found === undefined || found.removed) return notFound;
    if (hasContent(found, content)) return 'unchanged';
    if (found.revision !== input.revision) return fail('announcement-changed', 'revision');
    return validate(context, { type: 'AnnouncementSaved', announcementId: found.id, by, revision: found.revision + 1, ...content });
  });
}

export async function removeAnnouncement(context: Context, input: { readonly id: string }): Promise<AnnouncementResult> {
  const by = await requireCurrentModerator(context);
  return change(context, parseAnnouncementId(input.id), async (found) => {
    if (found === undefined) return notFound;
    return found.removed ? 'unchanged' : { type: 'AnnouncementRemoved', announcementId: found.id, by };
  });
}

function parseContent({ text, endsAt = null }: ContentInput): Content {
  return { text: parseText(text, 'text', limits.announcementLengthMax), endsAt };
}

const hasContent = (found: Announcement, { text, endsAt }: Content): boolean => found.text === text && found.endsAt === endsAt;

async function validate({ services: { database, clock } }: Context, event: AnnouncementSaved): Promise<Decision> {
  if (event.text === '') return fail('announcement-empty', 'text');
  if (event.endsAt !== null && event.endsAt <= clock.now()) return fail('announcement-end-passed', 'endsAt');
  const others = (await readCurrentAnnouncements(database, event.by, clock.now())).filter(({ id }) => id !== event.announcementId);
  return others.length < limits.announcementsMax ? event : fail('too-many-announcements');
}

/** The stream has no actor. Each attempt decides on rows that include the stream's last event, and appends only if that is still the last. */
async function change(
  context: Context,
  id: AnnouncementId | undefined,
  decide: (found: Announcement | undefined) => Promise<Decision>,
): Promise<AnnouncementResult> {
  const { services } = context;
  if (id === undefined) return notFound;
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const head = await services.systemStreams.log.head(announcementStream).catch(rethrowAsApiError);
    const last = head === 'no-stream' ? undefined : head.position;
    await waitForPosition(services, ['network'], last);
    const decision = await decide(await findAnnouncement(services.database, viewerOf(context), id));
    if (decision !== 'unchanged' && 'error' in decision) return decision;
    const position =
      decision === 'unchanged'
        ? last
        : await appendSystemEvent(services.systemStreams, announcementStream, head, decision).catch(rethrowAsApiError);
    if (position === undefined) continue;
    context.recorder?.recordWrite(position);
    return { ok: true, id, position };
  }
  throw apiError('OVERLOADED', serverMessage('error.writesUnavailable'), { retryAfterMs });
}
