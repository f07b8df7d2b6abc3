/** The members in a lesson: each one's clock, its Lamport clock if that orders the writes, and the text that it keeps. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { formatTimeOfDay } from "../../../shared/time-text.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { listMembers } from "../../../shared/view/members.ts";
import { placeOnEach } from "../../../shared/view/node-shelves.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, Token } from "../../../shared/view/shelves.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { readMemory } from "./memory.ts";
import { noteLessonStrings as labels } from "./strings.ts";

const service = "logical-clocks";
const memberShelf = "clocks.member";

export const usesLamportClocks = (plan: Plan): boolean =>
	readString(instancesOf(plan, service)[0]?.config, "stamp") === "lamport";

export function outlineForLesson(outline: LabOutline, plan: Plan): LabOutline {
	const { clock, count, text } = labels.rows;
	const rowNames = usesLamportClocks(plan) ? [clock, count, text] : [clock, text];
	const look = { ...labels.member, slots: rowNames.length, rowNames, showsGaps: true };
	return { ...outline, shelves: placeOnEach(memberShelf, nodesWith(plan, service), look) };
}

export function readForLesson(props: CaptionProps): Captions {
	const isLamport = usesLamportClocks(props.plan);
	const shelves = listMembers(props, service)
		.filter(({ isAlive }) => isAlive)
		.map(({ node }): Shelf => {
			const { count, kept } = readMemory(props, node);
			const time = formatTimeOfDay(props.atUs + (props.skewsUs?.[node] ?? 0));
			const tokens: Omit<Token, "slot">[] = [{ ...labels.clock(time), state: "held", hue: 1, event: undefined }];
			if (isLamport) tokens.push({ ...labels.count(count), state: "new", event: undefined });
			if (kept !== undefined) tokens.push({ ...labels.kept(kept.value.text), state: "held", event: kept.index });
			return { place: placeId(memberShelf, node), tokens: tokens.map((token, slot) => ({ ...token, slot })) };
		});
	return { byNode: new Map(), shelves };
}
