import type { CurrentSettings } from '../../model/settings/current-settings.ts';
import { FollowedSetting, type Stored } from '../../model/settings/site-setting.ts';
import type { SystemStreamPorts } from '../../model/settings/system-stream.ts';
import { isClosedByDefault } from '../new-site/setting.ts';
import { membersOnlyStream } from './events.ts';
import type { ClientInfo } from '../../../gateway/context.ts';
import type { EventLog } from '../../../events/event-log.ts';

export const membersOnlySetting = new FollowedSetting({
  stream: membersOnlyStream,
  events: ['MembersOnlyEnabled', 'MembersOnlyDisabled'],
  initial: false,
  untilLoaded: true,
  fromLast: ({ type }) => type === 'MembersOnlyEnabled',
});

export async function writeMembersOnly(ports: SystemStreamPorts, wanted: boolean): Promise<Stored<boolean>> {
  const type = wanted ? 'MembersOnlyEnabled' : 'MembersOnlyDisabled';
  const isUndecided = await areReadersUndecided(ports.log);
  return membersOnlySetting.change(ports, (isOn) => (isOn === wanted && !isUndecided ? [] : [{ type }]));
}

/** Whether this is a new site on which nobody has chosen who can read. */
export async function areReadersUndecided(log: EventLog): Promise<boolean> {
  return (await log.head(membersOnlyStream)) === 'no-stream' && (await isClosedByDefault.read(log)).value;
}

/** For a choice that implies public reading, such as open registration. It never overrides a choice of who can read. */
export async function openUndecidedReading(ports: SystemStreamPorts): Promise<void> {
  if (await areReadersUndecided(ports.log))
    await membersOnlySetting.change(ports, (_, { revision }) => (revision > 0 ? [] : [{ type: 'MembersOnlyDisabled' }]));
}

export interface MembersOnly {
  readonly isOn: boolean;
  /** True on a new site until someone chooses who can read. Until then, strangers need credentials. */
  readonly isUndecided: boolean;
  /** Calls `listener` whenever the site becomes members-only. Returns a function that removes it. */
  onEnabled(listener: () => void): () => void;
}

export function membersOnlyOf(settings: CurrentSettings): MembersOnly {
  return {
    get isOn() {
      return settings.current(membersOnlySetting);
    },
    get isUndecided() {
      return settings.isUnset(membersOnlySetting) && settings.current(isClosedByDefault);
    },
    onEnabled: (listener) => settings.onChange(membersOnlySetting, (isOn) => isOn && listener()),
  };
}

/** Whether a public post is visible only to the site's own users. */
export function isClosedSite({
  backendOnly = false,
  membersOnly,
}: {
  readonly backendOnly?: boolean | undefined;
  readonly membersOnly: MembersOnly;
}): boolean {
  return backendOnly || membersOnly.isOn;
}

/** Whether this client needs credentials to read. */
export function isClosedTo(services: Parameters<typeof isClosedSite>[0], client: Pick<ClientInfo, 'isLocal'>): boolean {
  return isClosedSite(services) || (services.membersOnly.isUndecided && !client.isLocal);
}

/** Like `isClosedSite`, outside a gateway. */
export async function readIsClosedSite({ backendOnly, log }: { readonly backendOnly: boolean; readonly log: EventLog }): Promise<boolean> {
  return backendOnly || (await membersOnlySetting.read(log)).value;
}
