import { describe } from '@jest/globals';
import { saysInCondition, testContract } from './contract.ts';
import { loneModel, modelStage } from './model-stage.ts';

describe('the model of Redis', () => testContract(modelStage));
describe('a server of the model', () => saysInCondition(loneModel));
