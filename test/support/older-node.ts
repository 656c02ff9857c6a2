import { vi } from 'vitest';
import type { WholeSystem } from './whole-system.ts';

/** Makes the gateways act as they do beside a node of the last release, so that `work` writes legacy rows. */
export async function withOlderNode<Result>({ node, services }: WholeSystem, work: () => Promise<Result>): Promise<Result> {
  const { membership } = node;
  const older = { ...membership.supportedVersions(), events: 4 };
  const members = membership.members().map((member) => ({ ...member, understands: older }));
  const spies = [
    vi.spyOn(membership, 'members').mockReturnValue(members),
    vi.spyOn(membership, 'supportedVersions').mockReturnValue(older),
  ];
  try {
    await services.database.query({ text: 'update starling.row_migration set frozen = false' });
    return await work();
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
