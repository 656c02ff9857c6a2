import { expect, test } from 'vitest';
import { userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import { packEventPosition, unpackPosition } from '../../../../src/events/position.ts';
import { readConversations } from '../../../../src/network/messaging/direct-messages/queries/conversations.ts';
import type { Reads } from '../../../../src/network/messaging/direct-messages/queries/messages.ts';
import { readInbox } from '../../../../src/network/messaging/inbox/messages.ts';
import { countUnread } from '../../../../src/network/messaging/inbox/unread.ts';
import { networkProjection } from '../../../../src/network/tables.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import type { Page, PageRange } from '../../../../src/projections/pages.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createWriter } from '../../../integration/projections/writer.ts';
import { createChoices, type Choices } from '../../../integration/redaction/choices.ts';
import { differingRows, projectRows, replayRows } from '../../../integration/redaction/derived-state.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { readAll } from '../../../support/whole-log.ts';
import { InboxModel } from './model.ts';
import { randomEvent } from './random-events.ts';

const postgres = usePostgres();
const steps = 700;

test.each(seedsToRun(1))('lists and unread counts match a simple model (seed %i)', async (seed) => {
  const [writer, model, choices] = [createWriter(), new InboxModel(), createChoices(seed)];
  const users = Array.from({ length: 7 }, (_, number) => writer.userId(number));
  for (const number of users.keys()) await writer.register(number);
  const { database, reach } = await postgres.project(writer.log, [networkProjection]);
  const reads = { database, logId: writer.log.id };

  for (let step = 1; step < steps; step += 1) {
    const user = choices.pick(users.filter((each) => !model.facts.has(`${each} deleted`)))!;
    const others = users.filter((other) => other !== user);
    const event = step % 300 === 0 ? ({ type: 'AccountDeleted' } as const) : randomEvent(model, user, others, choices);
    if (event === undefined) continue;
    const position = await writer.append(userStreamOf(user), [event]);
    model.apply(user, event, packEventPosition(position.commit, position.index));
    if (!choices.oneIn(5)) continue;
    await reach(position);
    await changeMarks(reads, model, user, choices);
    for (const viewer of users.filter((each) => model.isActive(each))) await compare(reads, model, viewer, choices);
  }

  const [commits, scratch] = [await readAll(writer.log), await postgres.createDatabase()];
  const loaded = await replayRows(scratch, commits);
  for (const batchSize of [3, 100]) {
    const differences = differingRows(loaded, await projectRows(scratch, commits, batchSize));
    expect(differences.filter((line) => /\.(inbox|sent_messages)/.test(line))).toEqual([]);
  }
});

/** Moves a read marker, and sometimes mutes or archives in the same row, as version 0.2.0 did. */
async function changeMarks({ database }: Reads, model: InboxModel, user: UserId, { pick, oneIn }: Choices): Promise<void> {
  const message = pick(model.viewOf(user).accepted.slice(0, 10));
  if (message === undefined) return;
  const key = (name: string) => `${user} ${name} ${message.conversation}`;
  const [muted, archived] = [oneIn(5), oneIn(5) ? message.place : null];
  const read = Math.max(model.markers.get(key('read')) ?? 0, oneIn(3) ? 0 : message.place);
  model.markers.set(key('read'), read);
  model.facts[muted ? 'add' : 'delete'](key('mutes in row'));
  if (archived) model.markers.set(key('archived in row'), archived);
  else model.markers.delete(key('archived in row'));
  await database.query({
    text: `insert into starling.conversation_marks (user_id, conversation, read, muted, archived) values ($1, $2, $3, $4, $5)
      on conflict (user_id, conversation) do update set read = $3, muted = $4, archived = $5`,
    values: [user, message.conversation, read || null, muted, archived],
  });
}

async function compare(reads: Reads, model: InboxModel, viewer: UserId, { pick, oneIn }: Choices): Promise<void> {
  const view = model.viewOf(viewer);
  const [after, before] = [2, 3].map((odds) => (oneIn(odds) ? pick(model.messages)?.place : undefined));
  const range: PageRange = {
    take: oneIn(3) ? 'last' : 'first',
    count: oneIn(4) ? 100 : 5,
    ...(after && { after: unpackPosition(reads.logId, String(after)) }),
    ...(before && { before: unpackPosition(reads.logId, String(before)) }),
  };
  function pageOf<Row extends { readonly place: number }>(all: readonly Row[], toRow: (row: Row) => object): Partial<Page<object>> {
    const rows = all.filter(({ place }) => place < (after ?? Infinity) && place > (before ?? 0)).map(toRow);
    return range.take === 'first'
      ? { rows: rows.slice(0, range.count), hasNextPage: rows.length > range.count }
      : { rows: rows.slice(-range.count), hasPreviousPage: rows.length > range.count };
  }
  for (const requests of [false, true]) {
    const listed = requests ? view.requests : view.conversations;
    const page = pageOf(listed, (row) => ({ ...row, place: String(row.place) }));
    expect(await readConversations(reads, viewer, requests ? 'requests' : 'inbox', range)).toMatchObject(page);
    // Saving every scan exposes any change that the next one would miss.
    const count = await countUnread({ ...reads, logger: silentLogger }, viewer, requests, 0);
    expect(count).toBe(listed.filter(({ unread, muted }) => unread > 0 && !muted).length);
  }
  for (const filter of ['accepted', 'notifying'] as const)
    expect(await readInbox(reads, viewer, filter, range), filter).toMatchObject(pageOf(view[filter], ({ id }) => ({ id })));
}
