// The version of Starling after this one, for tests of upgrades: node --import next-version.js bin/starling.js … It runs the program out of its modules,
// which can be altered, and never comes to its bundle.
// It ends follows with an event in a new shape, which says more, by a command that older nodes do not know.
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
// The program ends the process.
await new Promise(() => undefined);
