import { createRegistrationModeStore } from '../../network/identity/registration/mode-store.ts';
import { openUndecidedReading } from '../../network/instance/members-only/setting.ts';
import { openSystemStreams } from '../../network/system-streams.ts';
import type { Node } from '../../node/node.ts';

/** A demo is public, unless its operator has chosen otherwise. */
export async function openDemoSite(node: Node): Promise<void> {
  if (node.readSide === undefined) return;
  const { database } = node.readSide;
  // Only the log of this release or a later one can be undecided.
  const ports = openSystemStreams({ ...node, database }, { understands: () => true });
  const registration = createRegistrationModeStore(ports, database);
  if (await registration.isUndecided()) await registration.set('OPEN');
  await openUndecidedReading(ports);
}
