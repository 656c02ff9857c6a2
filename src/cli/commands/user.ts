import { answer, jsonOption, moderated, systemSettings } from '../command.ts';
import type { CommandContext, CommandGroup, CommandModule } from '../command.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { passwordNotes, passwordOption, readNewPassword } from '../terminal/new-password.ts';
import { askOnTerminal, isAskedByPerson } from '../terminal/questions.ts';
import { jsonDocument, onOneLine } from '../../text/control-characters.ts';
import { minuteOf } from '../../text/minute.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { exportUser } from './user-export.ts';
import { link } from './user-link.ts';
import {
  countDefault,
  countMax,
  listUsersJob,
  createUserJob,
  passwordJob,
  exemptJob,
  suspendJob,
  restoreJob,
  deleteUserJob,
} from '../../operations/admin/users.ts';

const list: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user list',
    summary: 'List users, in the order of their handles.',
    options: {
      prefix: { placeholder: 'TEXT', description: 'only handles that begin with this' },
      suspended: { description: 'only those who are suspended' },
      newest: { description: 'the last ones to register first' },
      count: { placeholder: 'NUMBER', description: `how many, up to ${countMax} (default ${countDefault})` },
      after: { placeholder: 'HANDLE', description: 'go on after this one, the last of the page before' },
      ...jsonOption,
    },
  },
  async run(given, context) {
    const { prefix, after } = given.text;
    const count = wholeNumber(given, 'count', countDefault, 1, countMax);
    const wanted = { prefix, after, count, newest: given.switches.has('newest'), suspended: given.switches.has('suspended') };
    const page = await context.doJob(listUsersJob, wanted, await moderated(given));
    const { terminal } = context;
    if (given.switches.has('json')) {
      const users = page.users.map((user) => ({ ...user, createdAt: new Date(user.createdAt).toISOString() }));
      terminal.print(jsonDocument({ ...page, users }));
      return 0;
    }
    const row = (handle: string, since: string, posts: string, followers: string, name: string) =>
      `${handle.padEnd(30)}  ${since.padEnd(16)}  ${posts.padStart(9)}  ${followers.padStart(9)}  ${name}`;
    if (page.users.length > 0) terminal.print(terminal.bold(row('HANDLE', 'SINCE (UTC)', 'POSTS', 'FOLLOWERS', 'NAME')));
    for (const { handle, createdAt, posts, followers, name, suspended } of page.users)
      terminal.print(row(handle, minuteOf(createdAt), `${posts}`, `${followers}`, `${suspended ? '(suspended) ' : ''}${onOneLine(name)}`));
    terminal.say(`${page.users.length} of ${page.total} users${page.next === null ? '' : `; go on with --after ${page.next}`}`);
    return 0;
  },
};

const create: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user create',
    summary: 'Open an account, also while registration is closed.',
    positionals: [{ name: 'HANDLE', description: 'of the new user; it is never renamed' }],
    options: { name: { placeholder: 'TEXT', description: 'the name to show (default: the handle)' }, ...passwordOption, ...jsonOption },
    notes: passwordNotes,
  },
  async run(given, context) {
    const { password, generated } = await readNewPassword(given, context);
    const wanted = { handle: given.positionals[0], password, name: given.text['name'] };
    const user = await context.doJob(createUserJob, wanted, await moderated(given));
    const sentence = `${user.handle} can log in${generated ? ` with the password ${password}` : ''}.`;
    return answer(given, context, { ...user, ...(generated && { password }) }, sentence);
  },
};

const givePassword: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user password',
    summary: 'Give a user another password, and end all sessions of that user.',
    positionals: [{ name: 'HANDLE', description: 'whose password it is' }],
    options: {
      'end-other-ways': { description: 'for a stolen account: also remove its passkeys, recovery code, provider and e-mail address' },
      ...passwordOption,
      ...jsonOption,
    },
    notes: passwordNotes,
  },
  async run(given, context) {
    const { password, generated } = await readNewPassword(given, context);
    const endOtherWays = given.switches.has('end-other-ways');
    // A running system of an earlier version refuses an argument that it does not know.
    const wanted = { handle: given.positionals[0], password, ...(endOtherWays && { endOtherWays }) };
    const user = await context.doJob(passwordJob, wanted, await moderated(given));
    if (endOtherWays) context.terminal.say('Passkeys, recovery code, provider and e-mail address are removed.');
    const sentence = `${user.handle} has ${generated ? `the new password ${password}` : 'a new password'}, and is signed out everywhere.`;
    return answer(given, context, { ...user, ...(generated && { password }) }, sentence);
  },
};

const exempt: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user exempt',
    summary: 'Exempt an account, such as a bot, from the hourly rate limits.',
    positionals: [{ name: 'HANDLE', description: 'the account to exempt' }],
    options: { remove: { description: 'apply the rate limits to this account again' }, ...jsonOption },
    notes: ['The change takes effect at once. "starling status" lists the exempt accounts.'],
  },
  async run(given, context) {
    const user = await context.doJob(
      exemptJob,
      { handle: given.positionals[0], remove: given.switches.has('remove') },
      await moderated(given),
    );
    return answer(
      given,
      context,
      user,
      user.exempt ? `${user.handle} is exempt from rate limits.` : `Rate limits apply to ${user.handle}.`,
    );
  },
};

const suspend: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user suspend',
    summary: 'Hide a user with all posts and marks, and let that user log in no more, until the account is restored.',
    positionals: [{ name: 'HANDLE', description: 'who is suspended' }],
    options: jsonOption,
  },
  run: (given, context) => change(given, context, suspendJob, 'is suspended.'),
};

const restore: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user restore',
    summary: 'Show a suspended user again, whole as before.',
    positionals: [{ name: 'HANDLE', description: 'who is suspended' }],
    options: jsonOption,
    notes: ['A deleted account cannot be restored.'],
  },
  run: (given, context) => change(given, context, restoreJob, 'is there again, and can log in.'),
};

const remove: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user delete',
    summary: 'Delete an account for good, with all posts and marks. Its handle is never given again.',
    positionals: [{ name: 'HANDLE', description: 'whose account it is' }],
    options: { yes: { description: 'ask nothing; without a terminal nothing is asked either' }, ...jsonOption },
    notes: ['To hide a user for some time, take "starling user suspend". Texts stay in the event log, and in backups.'],
  },
  async run(given, context) {
    const [handle] = given.positionals;
    if (isAskedByPerson() && !given.switches.has('yes')) {
      const typed = await askOnTerminal(`This cannot be undone. Type ${handle} to delete the account: `, context.interrupts.signal);
      if (typed.trim() !== handle) {
        context.terminal.say('Nothing was deleted.');
        return 1;
      }
    }
    return change(given, context, deleteUserJob, 'is deleted.');
  },
};

export const group: CommandGroup = {
  name: 'user',
  summary: 'See who is there, open accounts, give passwords, suspend and delete.',
  actions: { list, create, password: givePassword, link, exempt, suspend, restore, export: exportUser, delete: remove },
};

/** `description`: what is so afterwards. */
async function change(given: Arguments, context: CommandContext, by: typeof suspendJob, description: string): Promise<number> {
  const user = await context.doJob(by, { handle: given.positionals[0] }, await moderated(given));
  return answer(given, context, user, `${user.handle} ${description}`);
}
