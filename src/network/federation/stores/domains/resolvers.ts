import type { Resolvers } from '../../../model/graphql/resolvers.ts';
import type { DomainRule } from '../../../../text/domain-rule.ts';
import { fromEnum, toEnum } from '../../../model/graphql/enums.ts';
import { toPayload } from '../../../model/graphql/payload.ts';
import { writeDomainList } from './csv.ts';
import { changeDomainRules, getDomainPolicy, searchRules, type DomainPolicy } from './service.ts';

declare module '../../../model/graphql/sources.ts' {
  interface Sources {
    DomainPolicy: DomainPolicy;
    DomainRule: DomainRule;
  }
}

export const resolvers = {
  Query: {
    domainPolicy: (_, __, context) => getDomainPolicy(context),
  },

  DomainPolicy: {
    rules: ({ rules }, { search }) => searchRules(rules, search),
    csv: ({ rules }, { allowed }) => writeDomainList(rules, allowed ? 'allowed' : 'blocked'),
  },

  DomainRule: {
    severity: ({ severity }) => toEnum(severity),
  },

  Mutation: {
    changeDomainRules: (_, { input }, context) =>
      toPayload(changeDomainRules(context, { ...input, set: input.set?.map((rule) => ({ ...rule, severity: fromEnum(rule.severity) })) })),
  },
} satisfies Resolvers;
