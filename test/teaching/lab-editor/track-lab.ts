/** A small lab that can have every fault, and the actions of the time track on its text. */
import { applyEdit } from "../../../src/application/lab-editor/edits/apply-edit.ts";
import type { Track } from "../../../src/application/lab-editor/scenario/track.ts";
import { editsFor, type TrackAction } from "../../../src/application/lab-editor/scenario/track-edits.ts";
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
	const planned = editsFor(track, action);
	if ("refusal" in planned) throw new Error(planned.refusal);
	const result = applyEdit(text, planned.edits, catalogue);
	if (!result.isApplied) throw new Error(result.message);
	return result.text;
}
