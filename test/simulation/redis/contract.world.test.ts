import { describe } from '@jest/globals';
import { saysInCondition, testContract } from './contract.ts';
import { loneServer, realStage } from './real-stage.ts';

describe('real servers in two Regions', () => testContract(realStage));
describe('a real server', () => saysInCondition(loneServer));
