/** The schema of a run's turning points; see overview/turning-point.ts. Pure. */
import { commandOwners } from "../../shared/command/command-owners.ts";
import { count, index, list, nodeIndex, text, timeUs, z } from "../../shared/encoding/schema.ts";
import { turningPointTones } from "../../shared/overview/turning-point.ts";
import { nodesMax } from "./views.ts";

export const turningPointsMax = 500;
export const turningPointCharsMax = 1_024;

const sentence = text(turningPointCharsMax);

export const turningPointList = list(
	z.strictObject({
		atUs: timeUs,
		index,
		owner: z.enum(commandOwners).nullable(),
		tone: z.enum(turningPointTones),
		nodes: list(nodeIndex, nodesMax),
		text: sentence,
		label: sentence,
		count,
		lastUs: timeUs,
		importance: count,
	}),
	turningPointsMax,
);
