import { decider } from '../../network/commands.ts';
import { createAddressBook } from '../../network/identity/email/address-book.ts';
import { createAbout } from '../../network/instance/about/about.ts';
import { startDependencyHealth } from '../../network/instance/health/health.ts';
import { startMail } from '../../network/instance/mail/mail.ts';
import { startImages } from '../../network/instance/media/images.ts';
import { membersOnlyOf } from '../../network/instance/members-only/setting.ts';
import { createOutboundGate } from '../../network/instance/outbound/gate.ts';
import { startRateLimiter } from '../../network/instance/rate-limits/limiter.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import type { Wiring } from './wiring.ts';

type InstanceServices = Pick<JobServices, 'about' | 'outbound' | 'health' | 'gate' | 'limitUpload' | 'mail' | 'images' | 'membersOnly'>;

export async function startInstance(
  { ports, config, stack }: Wiring,
  { settings }: Pick<JobServices, 'settings'>,
): Promise<InstanceServices> {
  const about = createAbout({ ...ports, settings });
  const outbound = createOutboundGate(ports.log);
  const health = startDependencyHealth(ports);
  stack.push('dependency health', () => health.close());
  const rateLimiter = startRateLimiter({ ...ports, decider }, config);
  stack.push('rates', () => rateLimiter.stop());
  const mail = startMail({ ...ports, outbound, about, health, addressBook: createAddressBook(ports) }, config);
  stack.push('mail', () => mail.close());
  const images = await startImages({ ...ports, health }, config);
  stack.push('pictures', () => images.close());
  return {
    about,
    outbound,
    health,
    gate: rateLimiter.gate,
    limitUpload: rateLimiter.limitUpload,
    mail,
    images,
    membersOnly: membersOnlyOf(settings),
  };
}
