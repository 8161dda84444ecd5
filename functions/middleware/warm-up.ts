import type middy from '@middy/core';

/** This event starts a function in advance, because clients will wait for its next invocation, or keeps it awake. */
const isWarmUp = (event: unknown): boolean => Object(event).warmUp === true;

/** Ends a warm-up at once. If `before` returns a value, middy answers with that value and runs no step. */
export const endingWarmUps: middy.MiddlewareObj = {
  before: ({ event }) => (isWarmUp(event) ? 'warm' : undefined),
};
