import { fingerprintOf, type Command } from '../../../src/actors/decider.ts';
import type { EventLog, NonEmpty, RecordedCommit } from '../../../src/events/event-log.ts';
import type { EventType, UserEvent } from '../../../src/events/event-types.ts';
import { userStreamOf, userIdOf, type CommandId } from '../../../src/events/ids.ts';
import { decider, type UserState } from '../../../src/network/commands.ts';
import { invitationStreamOf } from '../../../src/network/identity/registration/invitations/events.ts';
import { announcementStream } from '../../../src/network/moderation/announcements/events.ts';
import { readAll } from '../../support/whole-log.ts';
import { createWriter, startTime } from '../projections/writer.ts';
import { createChoices, markersIn, type Past, type Turn } from './choices.ts';
import { nextAnnouncementEvent } from './random-announcements.ts';
import { generators, weights } from './random-commands.ts';
import { deriveChannelId } from '../../../src/network/model/values/channel.ts';
import { channelGenerators } from './random-channels.ts';
import { nextInvitationEvent } from './random-invitations.ts';
import { handleOfUser } from './random-remote.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import { isRemoteHandle } from '../../../src/text/addresses.ts';
import { siteStream } from '../../../src/network/instance/about/events.ts';

export interface History {
  readonly log: EventLog;
  readonly commits: readonly RecordedCommit[];
  /** The types of the commands that changed something. */
  readonly commandTypes: ReadonlySet<string>;
}

const steps = 2_500;
const concurrentUsers = 6;
const concurrentChannels = 2;

/** Decides random commands with the real decider. A new user registers for each one who leaves. */
export async function writeRandomHistory(seed: number): Promise<History> {
  const { log, startRun } = createWriter();
  const choices = createChoices(seed);
  const { pick, below } = choices;
  const round = (Object.keys(generators) as Command['type'][]).flatMap((type) => Array.from({ length: weights[type] ?? 5 }, () => type));
  const users: UserState[] = [];
  const channels: UserState[] = [];
  const past: Past<EventType>[] = [];
  const commandTypes = new Set<string>();
  const all = <Type extends EventType>(...types: Type[]) =>
    past.filter(({ type }) => types.includes(type as Type)) as unknown as Past<Type>[];

  const turnOf = (state: UserState, time: number): Turn => ({
    ...choices,
    state,
    time,
    otherId: (pick(users.filter((user) => user !== state && (user.standing !== 'deleted' || choices.oneIn(6)))) ?? state).userId,
    all,
    any: (type) => pick(all(type).slice(-12)),
    own: (type) =>
      pick(
        all(type)
          .filter(({ owner }) => owner === state.userId)
          .slice(-3),
      ),
  });

  async function send(type: Command['type'], turn: Turn): Promise<void> {
    const { state, time } = turn;
    // As between nodes, JSON drops the fields that are undefined.
    const command = decider.definitions
      .get(type)!
      .parse(JSON.parse(JSON.stringify((generators[type] ?? channelGenerators[type])!(turn) ?? {})));
    const decision = command && decider.decide(command, state);
    if (!command || !decision?.accepted) return;
    const isChange = decision.events.length > 0;
    // These two never have events.
    if (isChange || type === 'KeepChannelRole' || type === 'NoteChannelRequest') commandTypes.add(type);
    const events = (isChange ? decision.events : [{ type: 'CommandNoted' }]) as NonEmpty<UserEvent>;
    // This client derives its command ids from the content.
    const commandId = [past.length, ...markersIn(isChange ? events : command)].join(' ') as CommandId;
    const stream = userStreamOf(state.userId);
    await log.append(stream, await log.head(stream), {
      time,
      events,
      metadata: { commandId, fingerprint: fingerprintOf(command, decider) },
    });
    for (const event of events) {
      decider.evolve(state, event);
      past.push({ ...event, owner: state.userId });
    }
  }

  async function changeAnnouncement(turn: Turn): Promise<void> {
    const event = nextAnnouncementEvent(turn);
    await log.append(announcementStream, await log.head(announcementStream), { time: turn.time, events: [event] });
    past.push({ ...event, owner: turn.state.userId });
    if (event.type === 'AnnouncementRemoved') await describeSite(turn);
  }

  async function describeSite({ time, marker, state }: Turn): Promise<void> {
    const texts = { name: 'Site', description: marker(), rules: [], contact: marker(), privacy: marker(), language: 'en' } as const;
    await log.append(siteStream, await log.head(siteStream), { time, events: [{ type: 'SiteDescribed', by: state.userId, ...texts }] });
  }

  async function changeInvitation(turn: Turn): Promise<void> {
    const event = nextInvitationEvent(turn);
    const stream = invitationStreamOf(event.invitationId);
    await log.append(stream, await log.head(stream), { time: turn.time, events: [event] });
    past.push({ ...event, owner: turn.state.userId });
  }

  /** A new channel is created for each one that is deleted. */
  function changeChannel(time: number): Promise<void> {
    const present = channels.filter(({ standing }) => standing !== 'deleted');
    if (present.length >= concurrentChannels) {
      const types = Object.keys(channelGenerators) as Command['type'][];
      const type = (choices.oneIn(3) && pick(types.filter((each) => !commandTypes.has(each)))) || pick(types)!;
      return send(type, turnOf(pick(choices.oneIn(20) ? channels : present)!, time));
    }
    channels.push(decider.initial(deriveChannelId(String(channels.length), log.namespace)));
    return send('CreateChannel', turnOf(channels.at(-1)!, time));
  }

  await startRun(1, startTime);
  for (let step = 0; step < steps; step++) {
    // Clocks disagree, so times are not in log order.
    const time = startTime + (step + below(200)) * 100;
    const present = users.filter(({ standing }) => standing !== 'deleted');
    if (present.length < concurrentUsers) {
      const handle = handleOfUser(users.length) as AccountKey;
      users.push(decider.initial(userIdOf(handle, log.namespace)));
      await send(isRemoteHandle(handle) ? 'StoreRemoteActor' : 'RegisterUser', turnOf(users.at(-1)!, time));
      continue;
    }
    // Commands whose preconditions are rarely met get extra attempts.
    const unused = step > steps / 3 && choices.oneIn(5) ? round.filter((type) => !commandTypes.has(type)) : [];
    const [type, user] = [pick(unused) ?? pick(round)!, pick(choices.oneIn(20) ? users : present)!];
    if (step % 100 === 50) await changeAnnouncement(turnOf(user, time));
    if (step % 8 === 0) await changeChannel(time);
    if (step % 100 === 0) await changeInvitation(turnOf(user, time));
    // The first three users stay, so that their content is erased only by its own rules.
    if (users.indexOf(user) >= 3 || !/^Delete\w*Account$/.test(type)) await send(type, turnOf(user, time));
  }
  return { log, commits: await readAll(log), commandTypes };
}
