import type { Availability } from '../service.ts';

/** The first line of a page: whether clients can write to the endpoint that is published for them. */
export const clientsLine = (service: Availability): string => {
  const { state, where, isDoubtful, misled } = service;
  const detail = service.detail.replace(/\.+$/, '');
  const but = misled ? `, but not those that read only the parameter of ${misled.join(' or ')}` : '';
  if (state === 'served')
    return `Clients ${isDoubtful ? 'were served at the last look' : 'are served'}${but}: ${detail}.`;
  return state === 'unserved'
    ? `Clients ${where === undefined ? '' : `in ${where} `}cannot write: ${detail}.`
    : `Whether clients can write is not known: ${detail}.`;
};
