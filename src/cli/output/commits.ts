import type { CommitDescription, EventDescription } from '../../operations/commits/describe-commit.ts';
import { jsonDocument } from '../../text/control-characters.ts';

/** Returns a line for the commit and one for each event. Values are printed as JSON, which escapes control characters. */
export function commitLines(description: CommitDescription): string[] {
  const { commit, time, position, events } = description;
  return [[`commit ${commit}`, time, `position ${position}`, ...describeCommand(description)].join('  '), ...events.map(eventLine)];
}

function describeCommand({ commandId, commandIdHidden, redacted }: CommitDescription): string[] {
  if (redacted) return ['(redacted)'];
  if (commandIdHidden) return ['(command id hidden)'];
  return commandId === null ? [] : [`command ${jsonDocument(commandId, 0)}`];
}

function eventLine({ version, type, fields, fieldsHidden }: EventDescription): string {
  const parts = Object.entries(fields).map(([name, value]) => `${name}=${jsonDocument(value, 0)}`);
  if (fieldsHidden) parts.push(parts.length === 0 ? '(fields hidden)' : '(other fields hidden)');
  return ['', `version ${version}`, type, ...parts].join('  ');
}
