/** Labels shared by the window, the CLI, errors and reports. Pure. */
import type { NodeStatusView } from "../events/snapshot.ts";

export const nodeStatusLabels = {
	down: "down",
	booting: "starting",
	up: "up",
	paused: "paused",
	off: "off",
} as const satisfies {
	readonly [status in NodeStatusView]: string;
};

/** Branch numbers are unique within a session; 0 is the main branch. */
export function branchLabel(branch: number): string {
	return branch === 0 ? "main branch" : `branch ${branch}`;
}

/** Describes the point at which a branch leaves its parent. */
export function branchOriginLabel(parent: number, formattedTime: string): string {
	return `from ${branchLabel(parent)}, at ${formattedTime}`;
}
