import { formatIngressRules } from '../../firewall/rule-text.ts';
import { formatRuleCommand, type MissingRule } from '../../firewall/security-rules.ts';
import { type Action, type Context, needsConstruct, onlyIf } from '../action.ts';

/** Shows how to add the missing rules, with the Terraform module and with the AWS CLI. Pure. */
export const listRuleActions = ({ config, awsFlags }: Context, rules: readonly MissingRule[]): readonly Action[] => {
  const inModule = needsConstruct(config) ? [] : rules.filter(({ direction }) => direction === 'ingress');
  const others = rules.filter((rule) => !inModule.includes(rule));
  const formatCommands = (selected: readonly MissingRule[]): string =>
    selected.map((rule) => formatRuleCommand(rule, awsFlags)).join('\n');
  return [
    ...onlyIf(
      inModule.length > 0,
      {
        instruction:
          'With the Terraform module, add these entries to any that you have. A group with inline ingress blocks needs another block instead:',
        text: formatIngressRules(config, inModule),
      },
      { instruction: 'Otherwise, run:', text: formatCommands(inModule) },
    ),
    ...onlyIf(others.length > 0, {
      instruction:
        "Add these rules to each group's definition (docs/deploy.md#security-group-rules). If no infrastructure code manages the group, run:",
      text: formatCommands(others),
    }),
  ];
};
