import { seekWebhookOperation } from '../../operations/admin/webhook.ts';
import { existingSystem, jsonOption, printResult, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';

const seek: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'webhook seek',
    summary: 'Move the checkpoint of the webhook, to resend or skip events.',
    positionals: [
      {
        name: 'TO',
        description: 'start (send all events), now (skip all undelivered events), or an event id or cursor (send the events after it)',
      },
    ],
    options: jsonOption,
    notes: ['The command also works while Starling is stopped, and before you set STARLING_WEBHOOK_URL.'],
  },
  async run(args, context) {
    const result = await context.doOperation(
      seekWebhookOperation,
      { to: args.positionals[0] },
      await existingSystem(args, { logLevel: 'warn' }),
    );
    const undo = result.previous === null ? '' : `\nTo go back, repeat this command with the cursor ${result.previous}`;
    return printResult(args, context, result, `The webhook will receive the events after ${result.cursor}.${undo}`);
  },
};

export const group: CommandGroup = { name: 'webhook', summary: 'Resend or skip webhook events.', actions: { seek } };
