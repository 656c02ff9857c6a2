import type { EventLog } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import { domainRulesStream, type DomainMeasure } from './events.ts';
import type { DomainRule } from '../../../text/domain-rule.ts';

declare module '../server/services.ts' {
  interface Federation {
    readonly domains: DomainRules;
  }
}

/** The operators' rules for other servers. They are read from the log, so they also hold while the read models are rebuilt. */
export class DomainRules {
  readonly #log: EventLog;
  readonly #rules = new Map<string, DomainRule>();
  readonly #reading = new Semaphore(1);
  #version = 0;
  #readFrom: number | undefined;
  isAllowList = false;

  constructor(log: EventLog) {
    this.#log = log;
  }

  /** The commit of the last change that has been read. */
  get version(): number {
    return this.#version;
  }

  get byDomain(): ReadonlyMap<string, DomainRule> {
    return this.#rules;
  }

  /** Reads the changes since the last call. */
  refresh(): Promise<this> {
    return this.#reading.run(async () => {
      const head = await this.#log.head(domainRulesStream);
      if (head === 'no-stream' || head.position.commit <= this.#version) return this;
      for await (const commits of this.#log.read(domainRulesStream, this.#readFrom)) {
        for (const { commit, events } of commits.filter((each) => each.commit > this.#version)) {
          for (const event of events) this.apply(event);
          this.#version = commit;
        }
      }
      this.#readFrom = head.version;
      return this;
    });
  }

  /** For trying out a change. */
  copy(): DomainRules {
    const copy = new DomainRules(this.#log);
    for (const [domain, rule] of this.#rules) copy.#rules.set(domain, rule);
    copy.isAllowList = this.isAllowList;
    return copy;
  }

  apply(event: DomainEvent): void {
    if (event.type === 'DomainRuleSet') {
      const { type: _, ...rule } = event;
      this.#rules.set(rule.domain, rule);
    } else if (event.type === 'DomainRuleRemoved') this.#rules.delete(event.domain);
    else this.isAllowList = event.type === 'AllowListEnabled';
  }

  /** A rule covers all ports and subdomains. The most specific one applies. */
  ruleFor(host: string): DomainRule | undefined {
    const labels = host.replace(/\.*(?::\d+)?$/, '').split('.');
    let rule = this.#rules.get(host);
    for (let start = 0; rule === undefined && start < labels.length; start += 1) rule = this.#rules.get(labels.slice(start).join('.'));
    return rule;
  }

  allows(host: string): boolean {
    const severity = this.ruleFor(host)?.severity;
    return this.isAllowList ? severity === 'allow' : severity !== 'suspend';
  }

  /** `domain` is the one in an account's handle, which can differ from its server's. */
  measureFor(server: string, domain: string): DomainMeasure {
    const both = new Set([server, domain].map((host) => this.ruleFor(host)?.severity));
    if (!this.allows(server) || both.has('suspend')) return 'suspend';
    return both.has('limit') ? 'limit' : 'none';
  }
}
