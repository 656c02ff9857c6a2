import { expect, test } from 'vitest';
import { useModeratedSite } from '../../support/moderated-site.ts';
import { statementsOfEveryRound } from '../../support/statements.ts';

const { site, join } = useModeratedSite({ rates: 'off' });
const caseCount = 3;

test('a page of cases has no statement planned for each case, and reads the evidence of each once', async () => {
  await site.root.ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
  const reporter = await join();
  for (let count = 0; count < caseCount; count += 1) {
    const author = await join();
    const { createChannel } = await author.ask(
      `mutation { createChannel(input: { name: "Club ${count}" access: OPEN }) { channel { id } } }`,
    );
    for (const subject of [`postId: "${(await author.post('Spam')).id}"`, `channelId: "${createChannel.channel.id}"`])
      expect(await reporter.act('report', `${subject} reason: "Spam"`)).toBe('ok');
  }
  const query = `{ moderation {
    cases(first: ${caseCount}) {
      reports { id } otherReports { id } appeals { words } person { lastDecision history { kind } } post { text } above { text } quoted { text } }
    channelCases(first: ${caseCount}) {
      managers { handle } formerManagers { handle } candidates { handle } reports { id } profiles { name } appeals { words } history { kind } } } }`;
  const sent = await statementsOfEveryRound(site.system, () => site.mod.ask(query), 2);
  const repeated = [...Map.groupBy(sent, (name) => name)].filter(([, all]) => all.length >= caseCount).map(([name]) => name);
  // A statement without a name is listed by its text.
  expect(repeated.filter((name) => name.startsWith('select'))).toEqual([]);
  expect(sent.filter((name) => name === 'evidence')).toHaveLength(caseCount);
});
