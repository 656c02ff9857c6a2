import type { Member } from '../../../support/moderated-site.ts';
import type { PushService } from '../../../support/push-service.ts';
import { eventually } from '../../../support/wait-for.ts';

/** Subscribes a device. Each call returns its pushes since the previous one, which it knows to be complete once a mention by `other` arrives. */
export async function watchPushes(pushService: PushService, user: Member, other: Member, more: object) {
  const device = pushService.newDevice((await user.ask('{ webPushKey }')).webPushKey);
  const input = { ...device.subscription, mentions: true, answers: true, channels: false, ...more };
  await user.ask('mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { __typename } }', { input });
  async function messages() {
    await other.post(`The end @${user.handle}`);
    await eventually(() => JSON.stringify(device.received).includes('The end'), 'the last push arrives');
    return device.received.splice(0).slice(0, -1);
  }
  return { messages, bodies: async () => (await messages()).map(({ body }) => body) };
}
