import type { Site } from './site.ts';

type Step = (act: (fan: string) => Promise<unknown>, fans?: string[]) => Promise<void>;

/** A limited account has created the newest channels, which the public list must skip. Some fans report one each. */
export async function growChannelCases(site: Site, step: Step, someFans: string[]): Promise<void> {
  const { channelIdOf, idOf, sendTo } = site.direct;
  const spammer = await site.signUp();
  await site.mutate('root', 'decide', { handle: spammer, measures: ['LIMIT'], words: 'Spam' });
  const spamOf = (fan: string) => channelIdOf(`spam ${fan}`);
  const rules = { access: 'OPEN', posting: 'MEMBERS' };
  await step((fan) =>
    sendTo(spamOf(fan), { type: 'CreateChannel', notifyDefault: 'OFF', profile: { name: 'Spam' }, ...rules, managerId: idOf(spammer) }),
  );
  await step((fan) => site.mutate(fan, 'report', { channelId: spamOf(fan), reason: 'Spam' }), someFans);
}
