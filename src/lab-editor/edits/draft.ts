/**
 * A lab's text during an edit. Every step patches the text, parses it again and compares the data with the intended
 * result, so unusual YAML can cause a refusal but never a wrong change. Pure.
 */
import { isMap, isSeq } from "yaml";
import type { PlainValue } from "../../shared/codec.ts";
import { headKeys, sectionKeys } from "../../shared/lab/file-schema.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { nodeSchema } from "../../shared/lab/schema.ts";
import { type LabGraph, readGraph } from "../lab-graph.ts";
import type { TextChange } from "../model.ts";
import { asList, isRawList, isRawMap, isSameValue, type Located, rawAt, withValue } from "../raw-data.ts";
import { insertSlot, moveSlot, removeSlot, replaceKey, replaceValue } from "../text/yaml-patch.ts";
import {
	type Collection,
	isCollection,
	originalRange,
	readTree,
	type Slot,
	slotsAlong,
	slotsOf,
	type YamlTree,
} from "../text/yaml-tree.ts";
import { refuse, refuseMissing } from "./refusal.ts";

/** The customary order of keys, where it matters to readers. */
function keyOrder(mapPath: Path): readonly string[] {
	if (mapPath.length === 0) return [...headKeys, ...sectionKeys];
	return mapPath.length === 2 && mapPath[0] === "nodes"
		? [...Object.keys(nodeSchema.shape).filter((key) => key !== "services"), "services"]
		: [];
}

function refuseLayout(): never {
	refuse("unsupported", "Quorate cannot change this part of the file. Change it in the text.");
}

/** Adds a change of `current` to `changes`, which lead from the original text to `current`. */
function compose(changes: readonly TextChange[], current: string, change: TextChange): readonly TextChange[] {
	const before: TextChange[] = [];
	const after: TextChange[] = [];
	let { from, to } = change;
	let shift = 0;
	let shiftBefore = 0;
	let shiftAfter = 0;
	for (const earlier of changes) {
		const start = earlier.from + shift;
		const end = start + earlier.insert.length;
		shift += earlier.insert.length - (earlier.to - earlier.from);
		if (start > change.to) {
			after.push(earlier);
			continue;
		}
		shiftAfter = shift;
		if (end < change.from) {
			before.push(earlier);
			shiftBefore = shift;
		} else {
			from = Math.min(from, start);
			to = Math.max(to, end);
		}
	}
	const insert = current.slice(from, change.from) + change.insert + current.slice(change.to, to);
	return [...before, { from: from - shiftBefore, to: to - shiftAfter, insert }, ...after];
}

export class Draft {
	#text: string;
	#tree: YamlTree;
	#graph: LabGraph | undefined;
	#changes: readonly TextChange[] = [];

	/** @throws Refusal, as do all methods that change the text */
	constructor(text: string) {
		this.#text = text;
		this.#tree = readTree(text) ?? refuse("unreadable", "The text has an error. Correct it first.");
	}

	get text(): string {
		return this.#text;
	}

	/** Relative to the original text. */
	get changes(): readonly TextChange[] {
		return this.#changes;
	}

	get data(): PlainValue {
		return this.#tree.data;
	}

	get graph(): LabGraph {
		this.#graph ??= readGraph(this.data);
		return this.#graph;
	}

	get(path: Path): PlainValue | undefined {
		return rawAt(this.data, path);
	}

	/** Creates missing parents. Collections are updated item by item, which keeps their comments. */
	set(path: Path, value: PlainValue): void {
		const old = this.get(path);
		if (isSameValue(old, value)) return;
		if (old === undefined) this.#add(path, value);
		else if (isRawMap(old) && isRawMap(value) && Object.keys(old).length > 0) {
			for (const [key, item] of Object.entries(value)) this.set([...path, key], item);
			for (const key of Object.keys(old)) if (!Object.hasOwn(value, key)) this.remove([...path, key]);
		} else if (isRawList(old) && isRawList(value) && old.length > 0) {
			for (const [index, item] of value.entries()) this.set([...path, index], item);
			for (let index = old.length - 1; index >= value.length; index--) this.remove([...path, index]);
		} else this.replaceAll([{ path, value }]);
	}

	/** Replaces existing values, none of which contains another, in one step. */
	replaceAll(values: readonly Located<PlainValue>[]): void {
		const changed = values.filter(({ path, value }) => !isSameValue(this.get(path), value));
		if (changed.length === 0) return;
		const changes = changed.flatMap(({ path, value }) => replaceValue(this.#tree, this.#slot(path), value));
		const expected = changed.reduce<PlainValue | undefined>(
			(data, { path, value }) => withValue(data, path, value),
			this.data,
		);
		this.#commit(
			changes.sort((a, b) => a.from - b.from),
			expected,
		);
	}

	/** Inserts into a list, by default at its end, and creates the list if needed. @returns the item's path */
	insert(path: Path, value: PlainValue, index = asList(this.get(path)).length): Path {
		const list = this.get(path) ?? [];
		if (!isRawList(list)) refuse("invalid-value", `"${path.at(-1)}" is not a list. Correct it in the text first.`);
		if (list.length === 0) this.set(path, [value]);
		else {
			const changes = insertSlot(this.#tree, this.#slot(path).node as Collection, { index, key: undefined, value });
			this.#commit(changes, withValue(this.data, path, list.toSpliced(index, 0, value)));
		}
		return [...path, index];
	}

	/** Does nothing if the value is missing. The last item of a collection leaves `[]` or `{}`. */
	remove(path: Path): void {
		if (this.get(path) === undefined) return;
		const slot = this.#slot(path);
		if (slot.parent.items.length === 1)
			this.replaceAll([{ path: path.slice(0, -1), value: isSeq(slot.parent) ? [] : {} }]);
		else this.#commit(removeSlot(this.#tree, slot), withValue(this.data, path, undefined));
	}

	renameKey(path: Path, key: string): void {
		if (path.at(-1) === key) return;
		const expected = withValue(withValue(this.data, path, undefined), [...path.slice(0, -1), key], this.get(path));
		this.#commit(replaceKey(this.#tree, this.#slot(path), key), expected);
	}

	reorder(path: Path, toIndex: number): void {
		const slot = this.#slot(path);
		const list = asList(this.get(path.slice(0, -1)));
		if (list[toIndex] === undefined) refuse("invalid-value", "The list has no such position.");
		const moved = list.toSpliced(slot.index, 1).toSpliced(toIndex, 0, list[slot.index] as PlainValue);
		this.#commit(moveSlot(this.#tree, slot, toIndex), withValue(this.data, path.slice(0, -1), moved));
	}

	#slot(path: Path): Slot {
		return slotsAlong(this.#tree, path)[path.length - 1] ?? refuseMissing();
	}

	#add(path: Path, value: PlainValue): void {
		const parentPath = path.slice(0, -1);
		const key = path.at(-1) as string | number;
		const parent = this.get(parentPath) ?? null;
		if (typeof key === "number") {
			if (key !== asList(parent).length) refuseMissing();
			this.insert(parentPath, value);
			return;
		}
		if (key === "__proto__") refuse("invalid-value", "__proto__ cannot be a key. Use another name.");
		if (parent !== null && !isRawMap(parent))
			refuse("invalid-value", `"${parentPath.at(-1)}" cannot have settings. Correct it in the text first.`);
		// A missing list item is a stale selection, not a parent to create.
		if (typeof parentPath.at(-1) === "number" && this.get(parentPath) === undefined) refuseMissing();
		const node =
			parentPath.length === 0 ? this.#tree.root : slotsAlong(this.#tree, parentPath)[parentPath.length - 1]?.node;
		if (!isCollection(node) || !isMap(node) || node.items.length === 0) {
			this.set(parentPath, { [key]: value });
			return;
		}
		const order = keyOrder(parentPath);
		const earlierKeys = order.slice(0, Math.max(0, order.indexOf(key)));
		const previous = slotsOf(this.#tree.text, node).findLast(({ segment }) => earlierKeys.includes(segment as string));
		const index = previous === undefined ? node.items.length : previous.index + 1;
		this.#commit(insertSlot(this.#tree, node, { index, key, value }), withValue(this.data, path, value));
	}

	#commit(changes: readonly TextChange[], expected: PlainValue | undefined): void {
		for (const change of changes.toReversed()) {
			const { from, to } = originalRange(this.#tree, change);
			if (this.#text.slice(from, to) === change.insert) continue;
			this.#changes = compose(this.#changes, this.#text, { from, to, insert: change.insert });
			this.#text = this.#text.slice(0, from) + change.insert + this.#text.slice(to);
		}
		this.#tree = readTree(this.#text) ?? refuseLayout();
		this.#graph = undefined;
		if (!isSameValue(this.data, expected)) refuseLayout();
	}
}
