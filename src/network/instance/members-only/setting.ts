import type { CurrentSettings } from '../../model/settings/current-settings.ts';
import { FollowedSetting, type Stored } from '../../model/settings/site-setting.ts';
import type { SystemStreamPorts } from '../../model/settings/system-stream.ts';
import { membersOnlyStream } from './events.ts';
import type { EventLog } from '../../../events/event-log.ts';

export const membersOnlySetting = new FollowedSetting({
  stream: membersOnlyStream,
  events: ['MembersOnlyEnabled', 'MembersOnlyDisabled'],
  initial: false,
  untilLoaded: true,
  fromLast: ({ type }) => type === 'MembersOnlyEnabled',
});

export function writeMembersOnly(ports: SystemStreamPorts, wanted: boolean): Promise<Stored<boolean>> {
  const type = wanted ? 'MembersOnlyEnabled' : 'MembersOnlyDisabled';
  return membersOnlySetting.change(ports, (isOn) => (isOn === wanted ? [] : [{ type }]));
}

export interface MembersOnly {
  readonly isOn: boolean;
  /** Calls `listener` whenever the site becomes members-only. Returns a function that removes it. */
  onEnabled(listener: () => void): () => void;
}

export function membersOnlyOf(settings: CurrentSettings): MembersOnly {
  return {
    get isOn() {
      return settings.current(membersOnlySetting);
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

/** Like `isClosedSite`, outside a gateway. */
export async function readIsClosedSite({ backendOnly, log }: { readonly backendOnly: boolean; readonly log: EventLog }): Promise<boolean> {
  return backendOnly || (await membersOnlySetting.read(log)).value;
}
