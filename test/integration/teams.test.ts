import { openFleet } from './teams/fleet.ts';
import { newResource } from './teams/new.ts';
import { nextVersion } from './teams/next-version.ts';
import { presets } from './teams/presets.ts';
import { usage } from './teams/usage.ts';
import { waves } from './teams/waves.ts';

/** Multi-team features, tested in phases on the same thirty small clusters. */

const fleet = await openFleet();
presets(fleet);
waves(fleet);
nextVersion(fleet);
newResource(fleet);
usage(fleet);
