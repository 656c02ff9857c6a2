import { expect, test } from 'vitest';
import { useModeratedSite } from '../../support/moderated-site.ts';
import { statementsOfEveryRound } from '../../support/statements.ts';

const { site, join } = useModeratedSite();

test('the replies in a context come from the cache, once PostgreSQL has listed those that the viewer may see', async () => {
  const [author, replier, reader] = [await join(), await join(), await join()];
  const { id } = await author.app.post('statuses', { status: 'Question' });
  for (const visibility of ['public', 'private'])
    await replier.app.post('statuses', { status: visibility, visibility, in_reply_to_id: id });
  const repliesFor = async ({ app }: typeof reader) => (await app.get(`statuses/${id}/context`)).descendants.length;
  expect(await repliesFor(author)).toBe(2);
  const sent = await statementsOfEveryRound(site.system, async () => expect(await repliesFor(reader)).toBe(1));
  expect(sent).toEqual(['entry-at', 'posts', 'visible-descendants']);
});
