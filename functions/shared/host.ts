/** A host name in the form in which names are compared. DNS ignores case, and a dot at the end. */
export const normalizeHost = (host: string): string => host.toLowerCase().replace(/\.$/, '');
