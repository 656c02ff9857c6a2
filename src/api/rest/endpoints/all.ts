import type { Endpoint } from '../endpoint.ts';
import { accountEndpoints } from './accounts.ts';
import { followRequestEndpoints } from './follow-requests.ts';
import { followEndpoints } from './follows.ts';
import { muteEndpoints } from './mutes.ts';
import { postEndpoints } from './posts.ts';
import { suggestionEndpoints } from './suggestions.ts';
import { threadEndpoints } from './threads.ts';
import { trackerEndpoints } from './trackers.ts';

/** In the order of the documentation. */
export const endpoints: readonly Endpoint[] = [
  ...accountEndpoints,
  ...followEndpoints,
  ...followRequestEndpoints,
  ...postEndpoints,
  ...threadEndpoints,
  ...muteEndpoints,
  ...suggestionEndpoints,
  ...trackerEndpoints,
];
