import type { Codec } from './codec.ts';
import { escapeXml, toBytes, toText, type WireRequest, type WireResponse } from './wire.ts';

/**
 * The EC2 variant of AWS Query, limited to what `DescribeSecurityGroups` and `DescribeSubnets` need. The input maps
 * each filter name to its first value. The output is a list of groups or subnets.
 */
export const ec2Codec = (): Codec => ({
  operation: (request) => parseForm(request).get('Action') ?? undefined,
  input: async (request) => {
    const form = parseForm(request);
    const filters = [...form].filter(([key]) => /^Filter\.\d+\.Name$/.test(key));
    return Object.fromEntries(filters.map(([key, name]) => [name, form.get(key.replace(/Name$/, 'Value.1'))]));
  },
  encodeResponse: ({ name }, output, requestId) => {
    const list = name === 'DescribeSubnets' ? 'subnetSet' : 'securityGroupInfo';
    return respond(200, tag(`${name}Response`, toElements({ requestId, [list]: Object.values(Object(output)) })));
  },
  encodeError: ({ status, code: Code, message: Message }, RequestID) =>
    respond(
      status,
      tag('Response', tag('Errors', tag('Error', toElements({ Code, Message }))) + toElements({ RequestID })),
    ),
});

const parseForm = ({ body }: WireRequest): URLSearchParams => new URLSearchParams(toText(body));

const tag = (name: string, xml: string): string => `<${name}>${xml}</${name}>`;

const toElements = (value: unknown): string => {
  if (Array.isArray(value)) return value.map((item) => tag('item', toElements(item))).join('');
  if (typeof value !== 'object') return escapeXml(String(value));
  return Object.entries(Object(value))
    .map(([name, member]) => tag(name, toElements(member)))
    .join('');
};

const respond = (status: number, xml: string): WireResponse => ({
  status,
  headers: { 'content-type': 'text/xml' },
  body: toBytes(xml),
});
