import type { CommandId, StreamName } from '../../events/ids.ts';
import type { LmdbEventLog } from '../../events/lmdb/log.ts';
import { CommandWindow } from './command-window.ts';
import type { Findings } from './findings.ts';
import type { Check, Visitor } from './log-walk.ts';
import { createSorter, type SortContext } from '../sort/sorter.ts';

/** A commit without its events. */
type Link = readonly [firstVersion: number, predecessor: number | null, events: number, time: number, commandId: CommandId | null];

interface StreamEnd {
  readonly version: number;
  readonly commit: number;
}

/**
 * Checks that each stream's chain is complete and in order, that its head matches the log's index, and that no command was applied twice.
 */
export function createLogCheck(
  log: Partial<Pick<LmdbEventLog, 'indexedHead' | 'findStructuralDamage'>>,
  findings: Findings,
  sorting: SortContext,
): Visitor & Check {
  const links = createSorter<Link>(sorting);
  const unreadable = new Set<number>();
  const seen = { commits: 0, events: 0, streams: 0 };
  let last = 0;

  function checkChain(stream: string, commit: number, [firstVersion, predecessor]: Link, end: StreamEnd | undefined): void {
    // An unreadable predecessor has already been reported.
    if (predecessor !== null && unreadable.has(predecessor)) return;
    const found = (kind: 'outOfOrder' | 'brokenChains', message: string) =>
      findings.addFault(kind, `commit ${commit} (${stream}, version ${firstVersion}): ${message}`, commit);
    const version = end === undefined ? 0 : end.version + 1;
    const before = end?.commit ?? null;
    if (end !== undefined && firstVersion < version) found('outOfOrder', `comes after version ${end.version}`);
    else if (firstVersion !== version) found('brokenChains', `expected version ${version}`);
    else if (predecessor !== before) found('brokenChains', `its predecessor is commit ${predecessor}, expected ${before ?? 'none'}`);
  }

  function checkEnd(stream: StreamName, { version, commit }: StreamEnd): void {
    const head = log.indexedHead?.(stream, commit);
    // The stream may have grown since, or end with a commit that cannot be read.
    if (head === undefined || (head !== 'no-stream' && (head.position.commit > last || unreadable.has(head.position.commit)))) return;
    if (head === 'no-stream' || head.version !== version || head.position.commit !== commit)
      findings.addFault('wrongEnds', `${stream}: ends with version ${version} in commit ${commit}, which does not match the index`, commit);
  }

  return {
    visit({ commit, stream, firstVersion, predecessor, events, time, metadata }) {
      if (commit <= last) findings.addFault('outOfOrder', `commit ${commit} was read after commit ${last}`, commit);
      links.add(stream, commit, [firstVersion, predecessor, events.length, time, metadata?.commandId ?? null]);
      last = commit;
      seen.commits += 1;
      seen.events += events.length;
    },
    undecodable(commit, reason) {
      if (commit !== undefined) unreadable.add(commit);
      findings.addFault('undecodable', reason);
    },
    async finish() {
      await links.drain('streams', (stream) => {
        const commands = new CommandWindow();
        let end: StreamEnd | undefined;
        seen.streams += 1;
        return {
          take(link, commit) {
            const [firstVersion, , events, time, commandId] = link;
            checkChain(stream, commit, link, end);
            const earlier = commandId === null ? undefined : commands.add(commandId, commit, time);
            if (earlier !== undefined)
              findings.addFault('doubledCommands', `${stream}: command ${commandId} in commits ${earlier} and ${commit}`, commit);
            end = { version: firstVersion + events - 1, commit };
          },
          end: () => checkEnd(stream as StreamName, end!),
        };
      });
      const damage = log.findStructuralDamage?.();
      if (damage !== undefined) findings.addFault('undecodable', damage);
      findings.markChecked('log', seen);
    },
  };
}
