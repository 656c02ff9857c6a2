import {
  printResult,
  jsonOption,
  adminOperationTarget,
  systemSettings,
  type CommandContext,
  type CommandGroup,
  type CommandModule,
} from '../command.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { passwordNotes, passwordOption, readNewPassword } from '../terminal/new-password.ts';
import { askOnTerminal, isInteractive } from '../terminal/prompts.ts';
import { jsonDocument, sanitizeLine } from '../../text/control-characters.ts';
import { formatMinute } from '../../text/minute.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { exportUser } from './user-export.ts';
import { forgetHandle, rename } from './user-handles.ts';
import { link } from './user-link.ts';
import {
  defaultPageSize,
  pageSizeMax,
  listUsersOperation,
  createUserOperation,
  passwordOperation,
  exemptOperation,
  suspendOperation,
  restoreOperation,
  deleteUserOperation,
} from '../../operations/admin/users.ts';

const list: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user list',
    summary: 'List users, sorted by handle.',
    options: {
      prefix: { placeholder: 'TEXT', description: 'list only handles that start with this text' },
      suspended: { description: 'list only suspended users' },
      newest: { description: 'sort by sign-up time, newest first' },
      count: { placeholder: 'NUMBER', description: `number of users to list, up to ${pageSizeMax} (default ${defaultPageSize})` },
      after: { placeholder: 'HANDLE', description: 'start after this user, to get the next page' },
      ...jsonOption,
    },
  },
  async run(args, context) {
    const { prefix, after } = args.text;
    const count = wholeNumber(args, 'count', defaultPageSize, 1, pageSizeMax);
    const request = { prefix, after, count, newest: args.switches.has('newest'), suspended: args.switches.has('suspended') };
    const page = await context.doOperation(listUsersOperation, request, await adminOperationTarget(args));
    const { terminal } = context;
    if (args.switches.has('json')) {
      const users = page.users.map((user) => ({ ...user, createdAt: new Date(user.createdAt).toISOString() }));
      terminal.print(jsonDocument({ ...page, users }));
      return 0;
    }
    const row = (handle: string, since: string, posts: string, followers: string, name: string) =>
      `${handle.padEnd(30)}  ${since.padEnd(16)}  ${posts.padStart(9)}  ${followers.padStart(9)}  ${name}`;
    if (page.users.length > 0) terminal.print(terminal.bold(row('HANDLE', 'SINCE (UTC)', 'POSTS', 'FOLLOWERS', 'NAME')));
    for (const { handle, createdAt, posts, followers, name, suspended } of page.users)
      terminal.print(
        row(handle, formatMinute(createdAt), `${posts}`, `${followers}`, `${suspended ? '(suspended) ' : ''}${sanitizeLine(name)}`),
      );
    terminal.notice(`${page.users.length} of ${page.total} users${page.next === null ? '' : `; next page: --after ${page.next}`}`);
    return 0;
  },
};

const create: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user create',
    summary: 'Create an account, even if registration is closed.',
    positionals: [{ name: 'HANDLE', description: "the new user's handle" }],
    options: { name: { placeholder: 'TEXT', description: 'display name (default: the handle)' }, ...passwordOption, ...jsonOption },
    notes: passwordNotes,
  },
  async run(args, context) {
    const { password, generated } = await readNewPassword(args, context);
    const request = { handle: args.positionals[0], password, name: args.text['name'] };
    const user = await context.doOperation(createUserOperation, request, await adminOperationTarget(args));
    const summary = `${user.handle} can log in${generated ? ` with the password ${password}` : ''}.`;
    return printResult(args, context, { ...user, ...(generated && { password }) }, summary);
  },
};

const setPassword: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user password',
    summary: "Set a user's password and log the user out everywhere.",
    positionals: [{ name: 'HANDLE', description: 'the account whose password to set' }],
    options: {
      'end-other-ways': {
        description:
          'also remove the other login methods (passkeys, recovery code, identity provider link) and the email address; use this for a compromised account',
      },
      ...passwordOption,
      ...jsonOption,
    },
    notes: passwordNotes,
  },
  async run(args, context) {
    const { password, generated } = await readNewPassword(args, context);
    const endOtherWays = args.switches.has('end-other-ways');
    const request = { handle: args.positionals[0], password, endOtherWays };
    const user = await context.doOperation(passwordOperation, request, await adminOperationTarget(args));
    if (endOtherWays) context.terminal.notice('Removed the passkeys, recovery code, identity provider link and email address.');
    const summary = `${user.handle} has ${generated ? `the new password ${password}` : 'a new password'}, and is logged out everywhere.`;
    return printResult(args, context, { ...user, ...(generated && { password }) }, summary);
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
  async run(args, context) {
    const user = await context.doOperation(
      exemptOperation,
      { handle: args.positionals[0], remove: args.switches.has('remove') },
      await adminOperationTarget(args),
    );
    return printResult(
      args,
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
    summary: 'Suspend an account: block its logins, and hide its profile, posts, likes and reposts until you restore it.',
    positionals: [{ name: 'HANDLE', description: 'the account to suspend' }],
    options: jsonOption,
    notes: [
      'If the site federates, other servers hide the account for at most 28 days, and some go on showing its posts. An account of another server stops following your members, also after you restore it.',
    ],
  },
  async run(args, context) {
    const user = await context.doOperation(suspendOperation, { handle: args.positionals[0] }, await adminOperationTarget(args));
    return printResult(args, context, user, `${user.handle} is suspended.`);
  },
};

const restore: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user restore',
    summary: 'Lift a suspension, which makes the account and all its content visible again.',
    positionals: [{ name: 'HANDLE', description: 'the suspended account' }],
    options: jsonOption,
    notes: ['A deleted account cannot be restored.'],
  },
  run: (args, context) => changeAccountStatus(args, context, restoreOperation, 'is restored and can log in again.'),
};

const remove: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'user delete',
    summary: 'Permanently delete an account with its posts, likes and reposts. The handle stays reserved.',
    positionals: [{ name: 'HANDLE', description: 'the account to delete' }],
    options: { yes: { description: 'skip the confirmation prompt, which appears only on a terminal' }, ...jsonOption },
    notes: [
      'To hide an account temporarily, use "starling user suspend". Deleted content remains on the server until the next erasure. To erase it now, use "starling erase --grace 0".',
    ],
  },
  async run(args, context) {
    const [handle] = args.positionals;
    if (isInteractive() && !args.switches.has('yes')) {
      const confirmation = await askOnTerminal(`This cannot be undone. Type ${handle} to delete the account: `, context.interrupts.signal);
      if (confirmation.trim() !== handle) {
        context.terminal.notice('Nothing was deleted.');
        return 1;
      }
    }
    return changeAccountStatus(args, context, deleteUserOperation, 'is deleted.');
  },
};

export const group: CommandGroup = {
  name: 'user',
  summary: 'Manage accounts.',
  actions: {
    list,
    create,
    rename,
    forget: forgetHandle,
    password: setPassword,
    link,
    exempt,
    suspend,
    restore,
    export: exportUser,
    delete: remove,
  },
};

/** `description` completes the sentence that is printed after the handle. */
async function changeAccountStatus(
  args: Arguments,
  context: CommandContext,
  operation: typeof restoreOperation,
  description: string,
): Promise<number> {
  const user = await context.doOperation(operation, { handle: args.positionals[0] }, await adminOperationTarget(args));
  return printResult(args, context, user, `${user.handle} ${description}`);
}
