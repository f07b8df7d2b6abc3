/** Tests that need something which another system or Wine lacks. They are skipped there, and the summary gives the reason. */
import { describe, test } from "vitest";

const isWindows = process.platform === "win32";
const isWine = process.env.QUORATE_IS_WINE === "1";

const needs = {
	junctions: { isMissing: isWine, reason: "Wine has no junctions" },
	jspi: { isMissing: isWine, reason: "the Node that Wine can run lacks JavaScript Promise Integration" },
	symlinks: { isMissing: isWindows, reason: "Windows allows symbolic links only with special rights" },
	fileModes: { isMissing: isWindows, reason: "Windows has no POSIX file modes" },
	fifos: { isMissing: isWindows, reason: "Windows has no pipes in its file system" },
	folderSync: { isMissing: isWindows, reason: "Windows cannot sync a folder" },
	posixErrors: { isMissing: isWindows, reason: "the page imitates the file system of POSIX" },
	posixLocks: { isMissing: isWindows, reason: "only POSIX drops a process's locks when any descriptor is closed" },
	movingOpenFiles: { isMissing: isWindows, reason: "Windows does not move an open database" },
	loopbackRange: { isMissing: process.platform !== "linux", reason: "it binds loopback addresses by Linux's rules" },
	signals: { isMissing: isWindows, reason: "on Windows, a signal from another process always kills" },
} as const;

type Need = keyof typeof needs;

function titleOf(need: Need, title: string): string {
	return needs[need].isMissing ? `${title} [NOT RUN: ${needs[need].reason}]` : title;
}

export function testNeeding(need: Need, title: string, body: () => void | Promise<void>): void {
	test.skipIf(needs[need].isMissing)(titleOf(need, title), body);
}

export function describeNeeding(need: Need, title: string, body: () => void): void {
	describe.skipIf(needs[need].isMissing)(titleOf(need, title), body);
}
