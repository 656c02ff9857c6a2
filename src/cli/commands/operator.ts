import { listOperatorsOperation, setOperatorOperation } from '../../operations/admin/operators.ts';
import { adminOperationTarget, jsonOption, printResult, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';

const list: CommandModule = {
  spec: { ...systemSettings, name: 'operator list', summary: 'List the operators, apart from those in --operators.', options: jsonOption },
  async run(args, context) {
    const found = await context.doOperation(listOperatorsOperation, {}, await adminOperationTarget(args));
    return printResult(args, context, found, found.operators.join('\n') || 'There are no operators, apart from any in --operators.');
  },
};

const add: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'operator add',
    summary: 'Make a user an operator, without a restart.',
    positionals: [{ name: 'HANDLE', description: 'an existing account' }],
    options: jsonOption,
  },
  async run(args, context) {
    const user = await context.doOperation(setOperatorOperation, { handle: args.positionals[0] }, await adminOperationTarget(args));
    const warning = user.externalId
      ? `\nThis account belongs to your product's user ${JSON.stringify(user.externalId)}, whose user tokens now have the role too. If that is a mistake, run: starling operator remove ${user.handle}`
      : '';
    return printResult(args, context, user, `${user.handle} is an operator.${warning}`);
  },
};

const remove: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'operator remove',
    summary: "Remove a user's operator role, and revoke the invitations and password reset links that they created.",
    positionals: [{ name: 'HANDLE', description: 'the operator' }],
    options: jsonOption,
  },
  async run(args, context) {
    const user = await context.doOperation(
      setOperatorOperation,
      { handle: args.positionals[0], remove: true },
      await adminOperationTarget(args),
    );
    return printResult(args, context, user, `${user.handle} is no longer an operator, unless --operators lists them.`);
  },
};

export const group: CommandGroup = { name: 'operator', summary: 'List, add and remove operators.', actions: { list, add, remove } };
