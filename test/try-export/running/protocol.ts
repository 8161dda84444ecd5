/** The header in which a function tells the proxy its Region. */
export const callerHeader = 'x-emulated-from';

/** The path at which the proxy answers a function's `NetworkQuery`. */
export const networkPath = '/_network';
