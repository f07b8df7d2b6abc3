/** The schema of the account of a run; see narration/turning-point.ts and health/health.ts. Pure. */

import { commandOwners } from "../shared/command/command-owners.ts";
import { count, index, list, nodeIndex, text, timeUs, z } from "../shared/encoding/schema.ts";
import { effectsMax } from "../shared/health/fault-periods.ts";
import { outageStates, stepsMax } from "../shared/health/health.ts";
import { turningPointTones } from "../shared/narration/turning-point.ts";
import { nodesMax } from "./views.ts";

export const turningPointsMax = 500;
export const turningPointCharsMax = 1_024;
export const periodsMax = 500;
export const slotsMax = 4_096;

export const sentence = text(turningPointCharsMax);

const turningPointList = list(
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

export const period = z.strictObject({ fromUs: timeUs, endUs: timeUs.nullable() });

const reason = period.extend({ id: sentence, text: sentence, pastText: sentence, isShortage: z.boolean().optional() });

const outage = period.extend({
	noticedUs: timeUs,
	state: z.enum(outageStates),
	symptom: sentence,
	lastBadUs: timeUs,
	counts: sentence,
	text: sentence,
});

const faultPeriod = z.strictObject({
	atUs: timeUs,
	index,
	endUs: timeUs.nullable(),
	owner: z.enum(commandOwners).nullable(),
	line: sentence,
	kind: sentence,
	text: sentence,
	name: sentence,
	slots: list(sentence, slotsMax),
	effects: list(sentence, effectsMax),
	servedUs: timeUs.nullable(),
});

const lostQuorum = period.extend({
	text: sentence,
	isTotal: z.boolean(),
	members: list(nodeIndex, nodesMax).optional(),
	isCutOff: z.boolean().optional(),
	hasOwnCause: z.boolean().optional(),
	lacksSpace: z.boolean().optional(),
});

const workRow = z.strictObject({
	noun: z.strictObject({ one: sentence, many: sentence }),
	key: sentence.nullable(),
	label: sentence,
	text: sentence,
	servedCount: count,
	lateCount: count,
	failedCount: count,
	waitingCount: count,
	overdueCount: count,
	voidCount: count,
	abandonedCount: count,
	served: list(count, stepsMax),
	failed: list(count, stepsMax),
	waiting: list(count, stepsMax),
});

export const accountReply = z.strictObject({
	points: turningPointList,
	later: turningPointList,
	health: z.strictObject({
		eventCount: count,
		outages: list(outage, periodsMax),
		reasons: list(reason, periodsMax),
		lostQuorums: list(lostQuorum, periodsMax),
		start: z.strictObject({ text: sentence, endUs: timeUs.nullable() }).nullable(),
		lulls: list(period, periodsMax),
		faults: list(faultPeriod, periodsMax),
		work: z.strictObject({ stepUs: timeUs, rows: list(workRow, periodsMax) }),
		lastServedUs: timeUs.nullable(),
		checkFailures: list(z.strictObject({ id: sentence, atUs: timeUs }), 65_536),
		unhandled: sentence.optional(),
		experience: z
			.strictObject({
				hasBegun: z.boolean(),
				text: sentence,
				reaction: z.strictObject({ text: sentence, nodes: list(nodeIndex, 65_536) }).nullable(),
				backlog: sentence.nullable(),
				aborted: z.strictObject({ fromUs: timeUs, endUs: timeUs }).nullable(),
			})
			.optional(),
	}),
});
