// Simulates the next version of Starling for upgrade tests: node --import next-version.js bin/starling.js …
// It patches and runs the unbundled modules. Unfollowing then needs a newer message format, and writes a new event version with an extra
// field.
import { newestFormat } from '../../dist/actors/messages.js';
import { newestGeneration } from '../../dist/events/codec.js';
import { decider } from '../../dist/network/commands.js';
import { eventTypes } from '../../dist/network/events.js';

const today = eventTypes.UserUnfollowed;
const reason = 'by choice';
Object.assign(eventTypes.UserUnfollowed, {
  version: today.version + 1,
  generation: newestGeneration(eventTypes) + 1,
  toFields: ({ followeeId }) => [followeeId, reason],
  fits: (fields) => fields.length === 2 && typeof fields[1] === 'string',
  upcasters: { ...today.upcasters, [today.version]: (fields) => [...fields, reason] },
});

Object.assign(decider.formats, { UnfollowUser: newestFormat(decider.formats) + 1 });

await import('../../dist/main.js');
// Block forever, so that the bundle never runs. The program exits the process itself.
await new Promise(() => undefined);
