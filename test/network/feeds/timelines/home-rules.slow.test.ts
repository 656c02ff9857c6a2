import { expect, it } from 'vitest';
import { systemClock } from '../../../../src/platform/clock.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { packPosition, type Position } from '../../../../src/events/position.ts';
import { Entry } from '../../../../src/network/feeds/timelines/entry.ts';
import { showsInHome } from '../../../../src/network/feeds/timelines/rules.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { replay } from '../../../../src/projections/replay/replay.ts';
import { users, writeHistory } from '../../../integration/projections/history.ts';
import { allProjections, usePostgres } from '../../../integration/projections/setup.ts';
import { postIdOf } from '../../../integration/projections/writer.ts';
import { compareWithModel } from '../../../support/model/verify-with-model.ts';
import { sized } from '../../../support/soak.ts';
import { isListedFor } from '../../../../src/network/visibility/policy.ts';

const postgres = usePostgres();

it.each(sized([1], { soak: [1, 2, 3] }))(
  'queries, subscriptions and replays agree on the entries after random activity (seed %i)',
  async (seed) => {
    const { writer, posts, reposts, last } = await writeHistory(seed);
    const { readModel, reach, database } = await postgres.project(writer.log);
    await reach(last);
    const ids = [...posts.keys()].map(postIdOf);
    const rows = new Map((await readModel.postsToDeliver(ids)).posts.map((post) => [post!.row.id, post!]));
    expect(rows.size).toBe(posts.size);
    const entries: { post: Entry; owner: UserId; position: Position }[] = [
      ...[...rows.values()].map(({ row, mentionedIds }) => ({
        post: new Entry(row, null, mentionedIds),
        owner: row.author.id,
        position: row.position,
      })),
      ...[...reposts.values()].map(({ post, by, at, position }) => {
        const owner = writer.userId(by);
        const { row, mentionedIds } = rows.get(postIdOf(post))!;
        return { post: new Entry(row, { by: owner, at }, mentionedIds), owner, position };
      }),
    ];
    entries.sort((a, b) => Number(packPosition(b.position) - packPosition(a.position)));
    let shown = 0;
    for (let user = 0; user < users; user += 1) {
      const viewerId = writer.userId(user);
      const { followees, blocked, blockedBy, muted } = await readModel.homeCatchUp(viewerId, undefined, 1);
      const sets = { followees: new Set(followees), blocked: new Set(blocked), blockedBy: new Set(blockedBy), muted: new Set(muted) };
      const view = { viewerId, owners: new Set([viewerId, ...followees]), ...sets };
      const delivered = entries.filter(({ post, owner }) => view.owners.has(owner) && showsInHome(view, post, 'active'));
      const home = await readModel.homeTimeline(viewerId, { take: 'first', count: 1_000 });
      expect(home.rows.map(({ position, entry }) => packPosition(entry?.position ?? position))).toEqual(
        delivered.map(({ position }) => packPosition(position)),
      );
      shown += delivered.length;

      const publicEntries = entries.filter(({ post }) => post.repost === null && isListedFor(view, post, 'active'));
      const places = publicEntries.map(({ position }) => packPosition(position));
      const listed = await readModel.publicTimeline(viewerId, { take: 'first', count: 1_000 });
      expect(listed.rows.map(({ position }) => packPosition(position))).toEqual(places);
      const resumed = await readModel.publicCatchUp(viewerId, null, { ...last, commit: 0, index: 0 }, 1_000);
      expect(resumed.entries.map(({ row }) => packPosition(row.position))).toEqual(places.toReversed());
    }
    expect(shown).toBeGreaterThan(100);

    const rebuilt = await replay({ projections: allProjections, log: writer.log, database, clock: systemClock, logger: silentLogger });
    expect(rebuilt.projections.flatMap(({ tables }) => tables.filter(({ equal }) => !equal))).toEqual([]);

    // The reference model implements the same rules a third time, from the log alone.
    expect(await compareWithModel(writer.log, database)).toEqual([]);
  },
);
