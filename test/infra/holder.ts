import demo from '../../failover.config.ts';
import type { ServiceId } from '../../sandbox/aws/service.ts';
import { authorizeCall } from '../../sandbox/iam/actions.ts';
import { type Access, createIam } from '../../sandbox/iam.ts';
import { policiesIn, type SynthesisedStack } from './templates.ts';

const { account } = demo;

/**
 * A principal in a Region that has `more` and the policies whose logical ids contain `name`. Any reference resolves to
 * the `journal` table.
 */
export const holdersIn =
  (stack: SynthesisedStack, localRegion: string) =>
  (name: string, ...more: readonly unknown[]) => {
    const iam = createIam();
    for (const document of more) iam.allow(name, document);
    const journal = JSON.stringify(`arn:aws:dynamodb:${localRegion}:${account}:table/journal`);
    for (const { id, document } of policiesIn(stack))
      if (id.includes(name))
        iam.allow(name, JSON.parse(JSON.stringify(document).replace(/\{"(Ref|Fn::GetAtt)":.*?\}/g, journal)));
    const principal = { kind: 'role', roleArn: name } as const;
    return {
      call: (called: `${ServiceId}:${string}`, input: object = {}, region = localRegion) => {
        const [service, operation = ''] = called.split(':') as [ServiceId, string];
        return authorizeCall(iam.authorize, { service, operation, region, account, principal }, input);
      },
      may: (asked: Access) => iam.authorize(principal, asked).allowed,
    };
  };
