import { SiteSetting } from '../../model/settings/site-setting.ts';
import { serverIdentityStream } from '../../instance/members-only/federating.ts';
import type { ServerKeyCreated } from './events.ts';

/** Undefined if the site has never federated. */
export const serverKeySetting = new SiteSetting({
  stream: serverIdentityStream,
  events: ['ServerKeyCreated'],
  initial: undefined as ServerKeyCreated | undefined,
  fromLast: (event) => event,
});
