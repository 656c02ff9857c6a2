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
import { createLink } from './links.ts';

const { site, openClub } = useClubSite();

test('a recovery keeps the revocation of a link, and does not resume adding members', async () => {
  const [club, news] = [await openClub('INVITATION'), await openClub('OPEN')];
  const [revoked, kept] = [await createLink(club.manager, club.id), await createLink(club.manager, club.id)];
  await news.act(site.mod, 'setDefaultChannel', 'isDefault: true');
  expect(await news.act(site.mod, 'addExistingMembers')).toBe('ok');
  const point = formatPosition((await site.system.services.logTail())!);
  await club.act(club.manager, 'revokeChannelLink', `code: "${revoked.code}"`);

  const folder = await tempDir('links');
  const [file, copy] = [join(folder, 'backup'), join(folder, 'copy')];
  await site.system.runOperation({ job: 'backup', arguments: { file } }, quietOperation);
  const lines = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  expect(await runCommand(['recover', file, copy, '--until', point])).toBe(0);
  expect(lines.mock.calls.join('\n')).toContain('the revocation of links to channels');
  lines.mockRestore();

  const system = await startWholeSystem({ data: copy });
  onTestFinished(() => system.stop());
  const [url] = system.urls;
  const found = await gql(
    url,
    `{ revoked: channelLink(code: "${revoked.code}") { access } kept: channelLink(code: "${kept.code}") { access } }`,
  );
  expect(found).toEqual({ revoked: null, kept: { access: 'INVITATION' } });
  const moderator = userClient(url, 'mod', site.mod.token);
  expect(await news.read(moderator, 'isDefault enrollment { total }')).toEqual({ isDefault: true, enrollment: null });
});
