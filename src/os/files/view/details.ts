/** The inspector's rows for the file system: a machine's drives, and the steward's count of copies. Pure. */

import { isInMemory, isWipedSince } from "../../../shared/view/members.ts";
import type { Detail } from "../../../shared/view/shelves.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { type Machine, readBlocks } from "./model.ts";
import { filesDetailStrings as labels } from "./strings.ts";

const rowsMax = 12;

function describeDrives(props: CaptionProps, { drives, replicas }: Machine): readonly Detail[] {
	if (drives === undefined || isWipedSince(props, drives)) return [];
	return drives.value.drives.slice(0, rowsMax).map(({ used, capacity, isDead }, index) => {
		const count = replicas.filter(({ drive }) => drive === index).length;
		const text = isDead ? labels.failed : labels.usage({ count, usedRatio: used / Math.max(1, capacity) });
		return { label: labels.drive(index), text, event: drives.index };
	});
}

export function readDetails(props: CaptionProps, machines: readonly Machine[], node: number): readonly Detail[] {
	const machine = machines.find((each) => each.node === node);
	const counted = readBlocks(props, machines)
		.flatMap(({ health, ...block }) => (health?.node === node && isInMemory(props, health) ? [{ block, health }] : []))
		.sort((a, b) => Number(a.health.value.state === "whole") - Number(b.health.value.state === "whole"))
		.slice(0, rowsMax)
		.map(({ block, health }) => ({
			label: labels.block(block),
			text: labels.health(health.value),
			event: health.index,
		}));
	return [...(machine === undefined ? [] : describeDrives(props, machine)), ...counted];
}
