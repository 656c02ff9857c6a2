import { accept, createDecider, defineCommand, reject, type ActorState, type CommandOf } from '../../src/actors/decider.ts';
import { defineEvent, engineEvents, type EventOf } from '../../src/events/event-types.ts';
import { field } from '../../src/events/fields.ts';
import { parseAccountKey, userIdOf } from '../../src/events/ids.ts';
import { sendCommand } from '../../src/gateway/send-command.ts';
import type { GatewayContext } from '../../src/gateway/context.ts';
import { badUserInput } from '../../src/gateway/errors.ts';
import type { Application } from '../../src/node/application.ts';
import { createProjection } from '../../src/projections/tables/create-projection.ts';
import { table } from '../../src/projections/tables/table.ts';

type Player = ActorState & { isMember: boolean };

const events = { Joined: defineEvent('Joined', { generation: 1, fields: { name: field.nonEmptyText } }) };

const join = defineCommand('Join', {
  format: 3,
  fields: { name: field.nonEmptyText },
  fingerprint: ['name'],
  decide: ({ name }, player: Player) => (player.isMember ? reject('already-a-member') : accept({ type: 'Joined', name })),
});

declare module '../../src/platform/registered.ts' {
  interface Registered {
    command: CommandOf<typeof join>;
    event: EventOf<typeof events>;
  }
}

const handlers = { Joined: (player: Player) => void (player.isMember = true) };

const members = table({
  name: 'members',
  columns: { name: 'text not null', place: 'bigint not null' },
  key: ['name'],
  addedBy: { Joined: ({ name }) => ({ name }) },
});

const typeDefs = 'type Member { name: String! } type Query { members: [Member!]! } type Mutation { join(name: String!): String! }';
const Query = {
  members: (_: unknown, __: unknown, { services }: GatewayContext) =>
    services.database.query({ text: 'select name from club.members order by place' }),
};
const Mutation = {
  async join(_: unknown, input: { name: string }, context: GatewayContext) {
    const name = parseAccountKey(input.name);
    if (name === undefined) throw badUserInput('A name can contain only letters, digits and underscores.');
    const result = await sendCommand(context, { type: 'Join', name }, undefined, userIdOf(name, context.services.namespace));
    return result.accepted ? 'welcome' : result.rejection;
  },
};

export const club: Application = {
  eventTypes: { ...engineEvents, ...events },
  decider: createDecider<Player>([{ initial: { isMember: false }, commands: [join], rejections: ['already-a-member'], handlers }]),
  projections: [createProjection({ name: 'club', schema: 'club', version: 1, tables: [members] })],
  loadApi: async () => ({ api: { typeDefs, resolvers: [{ Query, Mutation }] } }),
};
