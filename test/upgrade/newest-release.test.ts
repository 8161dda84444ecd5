import { testUpgrades, upgrades } from './play.ts';

testUpgrades(upgrades.slow);
