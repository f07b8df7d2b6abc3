/**
 * Edits a lab's scenario by pointing: holds the time track, the selected command and the picking of its targets. The
 * lab's text stays the only source; the track is derived from it again after every change. No rendering.
 */

import { matching } from "../../../../lab-editor/lab-graph.ts";
import type { LabEdit, Outline } from "../../../../lab-editor/model.ts";
import type { FaultOffer } from "../../../../lab-editor/scenario/fault-offers.ts";
import {
	endsFor,
	isStanding,
	linksOf,
	type Members,
	moveToGroup,
	namedGroups,
	type PickedTarget,
	pickedTargetOf,
	toggleMembers,
} from "../../../../lab-editor/scenario/picked-target.ts";
import { readScenario } from "../../../../lab-editor/scenario/scenario.ts";
import { buildTrack, type Track, type TrackRow } from "../../../../lab-editor/scenario/track.ts";
import { editsFor, type TrackAction } from "../../../../lab-editor/scenario/track-edits.ts";
import { descriptors } from "../../../../shared/command/command.ts";
import { targetsOf } from "../../../../shared/command/command-resolution.ts";
import { nodeName, verticesOf } from "../../../../shared/command/command-targets.ts";
import { restPattern } from "../../../../shared/command/descriptors/partition.ts";
import type { Path } from "../../../../shared/lab/problems.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { pathKey } from "./editing-state.ts";
import type { LabEditing } from "./lab-editing.ts";
import type { PickedPart, PlanMarks, PlanPicker } from "./plan-picking.ts";

const labels = strings.scenarioTrack;

export interface ScenarioState {
	/** Null while the text has never been readable. */
	readonly track: Track | null;
	/** The path of the selected line. */
	readonly selected: Path | null;
	/** A fault from the menu that has no target yet, and so no line. */
	readonly pending: FaultOffer | null;
	readonly isPicking: boolean;
	/** The group of a partition that picked nodes join; null for no group. */
	readonly group: number | null;
	/** Why the last action was refused. */
	readonly refusal: string;
}

export function selectedRow({ track, selected }: ScenarioState): TrackRow | undefined {
	return selected === null ? undefined : track?.rows.find(({ line }) => pathKey(line.path) === pathKey(selected));
}

/** The target of the selected line; undefined if there is none, or if the line has an error. */
function selectedTarget(state: ScenarioState): PickedTarget | undefined {
	const template = selectedRow(state)?.line.meaning?.template;
	return template === undefined || state.track === null
		? undefined
		: pickedTargetOf(template, state.track.scenario.plan);
}

function targetKindOf(state: ScenarioState): PickedTarget["kind"] {
	return state.pending === null ? (selectedTarget(state)?.kind ?? "none") : descriptors[state.pending.kind].target;
}

/** What the user can do on the plan. */
export function pickingHint(state: ScenarioState): string {
	const kind = targetKindOf(state);
	if (kind !== "groups") return kind === "none" ? "" : labels.pickHints[kind];
	return state.group === null ? labels.pickHints.ungrouped : labels.pickHints.groups(state.group + 1);
}

function marksOf(state: ScenarioState): PlanMarks {
	const template = selectedRow(state)?.line.meaning?.template;
	const target = selectedTarget(state);
	if (template === undefined || state.track === null) return {};
	const { plan } = state.track.scenario;
	if (target?.kind === "groups") return { groups: namedGroups(target.groups, plan) };
	if (target?.kind === "link") return { links: linksOf(template, plan) };
	if (target?.kind === "message") return { nodes: [target.sender] };
	// The leader is not known before the run.
	const named = targetsOf(template).filter(({ standing }) => standing === null);
	return { nodes: verticesOf(named).map((node) => nodeName(node, plan)) };
}

const unselected = { selected: null, pending: null, isPicking: false, group: 0, refusal: "" } as const;

export class ScenarioEditing {
	readonly store: Store<ScenarioState>;
	readonly #editing: LabEditing;
	#outline: Outline | null;
	#picker: PlanPicker | null = null;
	/** The editor's selection as this object last left it. Any other one is the user's, and closes the form. */
	#ownSelection: Path | null = null;
	#isApplying = false;

	constructor(editing: LabEditing) {
		this.#editing = editing;
		this.#outline = editing.state.outline;
		this.store = new Store<ScenarioState>({ ...unselected, track: this.#readTrack("") });
		editing.store.subscribe(() => this.#onEditorChange());
	}

	get state(): ScenarioState {
		return this.store.get();
	}

	/** @param variant empty for the lab's own scenario */
	showVariant(variant: string): void {
		this.select(null);
		this.store.set({ track: this.#readTrack(variant) });
	}

	select(path: Path | null): void {
		this.#selectInEditor(path);
		this.#show({ ...unselected, selected: path });
	}

	/** Begins a new command. Its line is written as soon as it has a target. */
	begin(offer: FaultOffer): void {
		this.#selectInEditor(null);
		this.#show({ ...unselected, pending: offer, isPicking: true });
		if (descriptors[offer.kind].target === "none") this.setTarget({ kind: "none" });
	}

	startPicking(group: number | null = 0): void {
		this.#show({ isPicking: true, group, refusal: "" });
	}

	stopPicking(): void {
		this.#show({ pending: null, isPicking: false, group: 0, refusal: "" });
	}

	/** Applies an action as one undo step. @returns why it was refused, or an empty text */
	perform(action: TrackAction): string {
		const { track } = this.state;
		if (track === null) return "";
		const result = editsFor(track, action, this.#editing.catalogue);
		if ("refusal" in result) return result.refusal;
		this.#isApplying = true;
		const isApplied = this.#editing.apply(result.edits);
		this.#isApplying = false;
		if (!isApplied) return this.#editing.state.refusal;
		if (action.kind === "delete") this.select(null);
		else if (action.kind !== "add") this.#show({ refusal: "" });
		else {
			const { offer } = action;
			const isPicking = ["nodes", "groups"].includes(descriptors[offer.kind].target);
			const selected = this.#findAddedLine(result.edits);
			this.#selectInEditor(selected);
			this.#show({ ...unselected, selected, isPicking });
		}
		return "";
	}

	/** Like `perform`, and shows a refusal in the form. */
	apply(action: TrackAction): void {
		this.store.set({ refusal: this.perform(action) });
	}

	/** Deletes whatever is selected in the editor: a command here, or another part of the lab. */
	removeSelection(): void {
		const row = selectedRow(this.state);
		if (row === undefined) this.#editing.removeSelection();
		else this.apply({ kind: "delete", row });
	}

	/** Of the pending or the selected command. */
	setTarget(target: PickedTarget): void {
		const { pending } = this.state;
		const row = selectedRow(this.state);
		if (pending !== null) this.apply({ kind: "add", offer: pending, target });
		else if (row !== undefined) this.apply({ kind: "setTarget", row, target });
		if (this.state.refusal === "" && target.kind !== "nodes" && target.kind !== "groups") this.stopPicking();
	}

	/** Adds nodes or the leader to the target, or takes them out if they are in it. */
	pick(members: Members, group = this.state.group): void {
		const target = selectedTarget(this.state);
		const [first] = members;
		if (first === undefined) return;
		switch (targetKindOf(this.state)) {
			case "nodes":
				this.setTarget({
					kind: "nodes",
					members: toggleMembers(target?.kind === "nodes" ? target.members : [], members),
				});
				break;
			case "groups":
				this.#pickForGroup(members, group);
				break;
			case "node":
				this.setTarget({ kind: "node", node: first });
				break;
			case "message":
				this.setTarget({ kind: "message", sender: first, sequence: target?.kind === "message" ? target.sequence : 1 });
				break;
			case "link":
				this.setTarget({ kind: "link", ends: [first, "*"], isOneWay: target?.kind === "link" && target.isOneWay });
				break;
			case "none":
				break;
		}
	}

	get #groups(): readonly Members[] {
		const target = selectedTarget(this.state);
		return target?.kind === "groups" ? target.groups : [];
	}

	get #namedGroups(): readonly Members[] {
		const plan = this.state.track?.scenario.plan;
		return plan === undefined ? [] : namedGroups(this.#groups, plan);
	}

	/** Nodes that are in the group already go to the other side. */
	#pickForGroup(members: Members, group: number | null): void {
		const groups = this.#namedGroups;
		const isInGroup = group !== null && members.every((member) => groups[group]?.includes(member));
		const rest = this.#groups.findIndex((others, index) => index !== group && others.includes(restPattern));
		const otherSide = rest >= 0 ? rest : group === groups.length - 1 ? 0 : groups.length - 1;
		this.#moveToGroup(members, !isInGroup ? group : members.some(isStanding) ? null : otherSide);
	}

	#moveToGroup(members: Members, group: number | null): void {
		const plan = this.state.track?.scenario.plan;
		if (plan === undefined) return;
		const active = this.state.group;
		const before = this.#namedGroups;
		this.setTarget({ kind: "groups", groups: moveToGroup(this.#groups, { members, group }, plan) });
		// Empty groups are dropped, which renumbers the others.
		const anchor = active === group ? members[0] : before[active ?? -1]?.find((member) => !members.includes(member));
		const index = this.#namedGroups.findIndex((others) => others.includes(anchor ?? ""));
		if (active !== null && this.state.refusal === "") this.#show({ group: Math.max(0, index) });
	}

	#onPick(part: PickedPart): void {
		const scenario = this.state.track?.scenario;
		if (scenario === undefined) return;
		if (part.kind !== "link") {
			const patterns = part.kind === "region" ? part.names.map((region) => `@${region}`) : part.names;
			this.pick(patterns.flatMap((pattern) => matching(scenario.graph.vertices, pattern)).map(({ name }) => name));
			return;
		}
		const [first, ...others] = part.links;
		if (first === undefined) return;
		const target = selectedTarget(this.state);
		const isOneWay = target?.kind === "link" && target.isOneWay;
		this.setTarget({ kind: "link", ends: endsFor([first, ...others], scenario), isOneWay });
	}

	/** A box adds its nodes. In a partition it becomes a group of its own. */
	#onEnclose(names: readonly string[]): void {
		const target = selectedTarget(this.state);
		if (targetKindOf(this.state) === "groups") {
			const group = this.state.group === null ? null : this.#groups.length;
			this.store.set({ group });
			this.#moveToGroup(names, group);
		} else
			this.setTarget({
				kind: "nodes",
				members: [...new Set([...(target?.kind === "nodes" ? target.members : []), ...names])],
			});
	}

	/** A new line is inserted after those that are equal to it. */
	#findAddedLine(edits: readonly LabEdit[]): Path | null {
		const [written] = edits.flatMap((edit) => (edit.kind === "addScenario" ? edit.lines : []));
		return this.state.track?.rows.findLast(({ line }) => line.written === written)?.line.path ?? null;
	}

	#readTrack(variant: string): Track | null {
		return this.#outline === null ? null : buildTrack(readScenario(this.#outline, this.#editing.catalogue, variant));
	}

	#selectInEditor(path: Path | null): void {
		this.#ownSelection = path;
		this.#editing.selectPath(path);
	}

	#onEditorChange(): void {
		const { outline, selection, picker, isReadable } = this.#editing.state;
		const before = this.state;
		if (outline !== this.#outline) {
			this.#outline = outline;
			this.store.set({ track: this.#readTrack(before.track?.scenario.variant ?? "") });
		}
		if (this.#isApplying || (before.selected === null && before.pending === null)) return;
		// After an undo that adds or removes a line, the selected path can lead to another line.
		const isStale = before.track?.rows.length !== this.state.track?.rows.length;
		if (selection !== this.#ownSelection || isStale || !isReadable) this.#show(unselected);
		else if (before.isPicking && picker !== this.#picker) this.stopPicking();
		else if (before.track !== this.state.track) this.#show({ refusal: "" });
	}

	/** Sets the state, and makes the plan follow it. */
	#show(changes: Partial<ScenarioState>): void {
		this.store.set(changes);
		const kind = targetKindOf(this.state);
		const isOwnPicker = this.#editing.state.picker === this.#picker;
		const takesMany = kind === "nodes" || kind === "groups";
		this.#picker =
			!this.state.isPicking || kind === "none"
				? null
				: {
						hint: pickingHint(this.state),
						accepts: kind === "link" ? ["link"] : takesMany ? ["node", "region"] : ["node"],
						onPick: (part) => this.#onPick(part),
						...(takesMany ? { onEnclose: (names) => this.#onEnclose(names) } : {}),
						onCancel: () => this.stopPicking(),
					};
		if (this.#picker !== null || isOwnPicker) this.#editing.setPicker(this.#picker);
		this.#editing.setMarks(marksOf(this.state));
	}
}

const instances = new WeakMap<LabEditing, ScenarioEditing>();

/** The track and the form are in different panes, and share this object. */
export function scenarioEditingOf(editing: LabEditing): ScenarioEditing {
	const instance = instances.get(editing) ?? new ScenarioEditing(editing);
	instances.set(editing, instance);
	return instance;
}
