import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { formatPosition } from '../../../../src/events/position.ts';
import { runCommand } from '../../../support/command-line.ts';
import { gql } from '../../../support/graphql-client.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { userClient } from '../../../support/user-client.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { useClubSite } from '../channels/club-site.ts';
import { createLink, useLink } from './links.ts';

const { site, openClub, decide } = useClubSite();

test('a recovery keeps a link ended and a post removed, and does not resume adding members', async () => {
  const [club, news] = [await openClub('INVITATION'), await openClub('OPEN')];
  const [revoked, kept] = [await createLink(club.manager, club.id), await createLink(club.manager, club.id)];
  await news.act(site.mod, 'setDefaultChannel', 'isDefault: true');
  expect(await news.act(site.mod, 'addExistingMembers')).toBe('ok');
  const [usedUp, spam] = [await createLink(club.manager, club.id, 'uses: 1'), await club.post(club.ann, 'Spam')];
  const insult = await club.ben.post('An insult');
  const point = formatPosition((await site.system.services.logTail())!);
  await club.act(club.manager, 'revokeChannelLink', `code: "${revoked.code}"`);
  expect(await useLink(club.outsider, usedUp.code)).toBe('ok');
  expect(await club.manager.act('removePost', `id: "${spam.id}"`)).toBe('ok');
  expect(await club.ann.act('report', `postId: "${insult.id}" reason: "Rude"`)).toBe('ok');
  expect(await decide(site.mod, club.ben, 'DELETE', `postId: "${insult.id}"`)).toBe('ok');

  const folder = await tempDir('links');
  const [file, copy] = [join(folder, 'backup'), join(folder, 'copy')];
  await site.system.runOperation({ job: 'backup', arguments: { file } }, quietOperation);
  const lines = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  expect(await runCommand(['recover', file, copy, '--until', point])).toBe(0);
  expect(lines.mock.calls.join('\n')).toContain('the end of links to channels');
  lines.mockRestore();

  const system = await startWholeSystem({ data: copy });
  onTestFinished(() => system.stop());
  const [url] = system.urls;
  const found = await gql(
    url,
    `{ revoked: channelLink(code: "${revoked.code}") { access } kept: channelLink(code: "${kept.code}") { access } }`,
  );
  expect(found).toEqual({ revoked: null, kept: { access: 'INVITATION' } });
  const [manager, outsider] = [club.manager, club.outsider].map(({ handle, token }) => userClient(url, handle, token));
  expect(await useLink(outsider!, usedUp.code)).toBe('channel-link-invalid');
  expect(await club.page(manager!)).toEqual([]);
  expect(await manager!.act('restorePost', `id: "${spam.id}"`)).toBeUndefined();
  await system.caughtUp();
  expect(await club.page(manager!)).toEqual(['Spam']);
  expect(await runCommand(['verify', '--data', copy])).toBe(0);
  const moderator = userClient(url, 'mod', site.mod.token);
  expect(await moderator.ask(`{ removedPost(url: "${new URL(insult.url).pathname}") { text } }`)).toEqual({
    removedPost: { text: 'An insult' },
  });
  expect(await news.read(moderator, 'isDefault enrollment { total }')).toEqual({ isDefault: true, enrollment: null });
});
