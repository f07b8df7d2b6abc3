/** A small lab that can have every fault, and the actions of the time track on its text. */
import * as fc from "fast-check";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import type { Track } from "../../../src/lab-editor/scenario/track.ts";
import { editsFor, type TrackAction } from "../../../src/lab-editor/scenario/track-edits.ts";
import { catalogue } from "./editing.ts";

/** Three Raft servers in two regions, and web servers of which some are named like words of commands. */
export function trackLab(lines: readonly string[] = [], rest = ""): string {
	return `id: track
title: Track
shows: Faults.
duration: 6s
parameters:
  - { name: victim, title: Victim, type: choice, choices: [db-1, db-2], default: db-1 }
  - { name: start, title: Start, type: duration, min: 1s, max: 9s, default: 2s }
regions:
  - { name: east, latency: 1ms }
  - { name: west, latency: 1ms }
nodes:
  - { name: "db-{n}", count: 3, role: server, region: east, services: [{ service: store }] } # the database
  - { name: "web-{n}", count: 2, role: web, region: west, disk: { drives: 2 }, services: [{ service: web-server }] }
  - { name: disk, region: west, bootDelay: 400ms, clock: { drift: 50ppm }, services: [{ service: web-server }] }
  - { name: all, clock: { swing: { amplitude: 10ppm, period: 1s } }, services: [{ service: web-server }] }
links:
  - { between: [east, west], latency: 5ms }
  - { between: [all, web-*], latency: 1ms }
  - { between: [all, west], latency: 1ms }
${lines.length === 0 ? "" : `scenario:\n  # the faults\n${lines.map((line) => `  - ${line}\n`).join("")}`}${rest}`;
}

/** @throws Error with the refusal */
export function perform(text: string, track: Track, action: TrackAction): string {
	const planned = editsFor(track, action, catalogue);
	if ("refusal" in planned) throw new Error(planned.refusal);
	const result = applyEdit(text, planned.edits, catalogue);
	if (!result.isApplied) throw new Error(result.message);
	return result.text;
}

/** Faults and repairs of every timing within 2.25 s, on so few targets that they often meet. */
export function randomScenario(): fc.Arbitrary<string[]> {
	const nodes = fc.constantFrom("db-1", "db-1 disk", "disk", "db-*", "leader of db-*", "followers of db-*");
	const onNodes = fc
		.tuple(fc.constantFrom("crash N", "pause N", "slow N 2x", "slow N 3x", "fill disk N", "drift N 9ppm"), nodes)
		.map(([command, target]) => command.replace("N", target));
	const onNetwork = fc.constantFrom(
		"cut all web-1",
		"hold all -> web-*",
		"set link all web-* loss 0.5",
		"set link web-1 -> all loss 0.1",
		"partition {db-1} {@west}",
		"partition {leader of db-*} {db-*}",
		"clock db-1 +1s",
	);
	const repair = fc.oneof(
		fc
			.tuple(fc.constantFrom("restart N", "resume N", "slow N 1x", "free disk N"), nodes)
			.map(([c, n]) => c.replace("N", n)),
		fc.constantFrom("heal all", "heal partition", "heal all web-1", "set link all web-1 loss default"),
	);
	const fault = fc
		.tuple(fc.oneof({ weight: 2, arbitrary: onNodes }, onNetwork), fc.constantFrom("", " for 250ms", " for 1s"))
		.map((parts) => parts.join(""));
	const timing = fc.oneof(
		{ weight: 8, arbitrary: fc.constant("") },
		fc.constantFrom("every 500ms 3 times ", "every 750ms from 500ms to 9s ", "when crashes >= 1 then "),
	);
	const line = fc.oneof(
		{
			weight: 20,
			arbitrary: fc
				.tuple(fc.integer({ min: 0, max: 9 }), timing, fc.oneof({ weight: 2, arbitrary: fault }, repair))
				.map(([quarters, prefix, command]) => `${quarters * 250}ms ${prefix}${command}`),
		},
		fc.constantFrom("500ms to 1s crash one of db-* for 300ms", "1s to 2s restart one of db-1 disk"),
	);
	return fc.array(line, { minLength: 2, maxLength: 9, size: "max" });
}
