/** Finds the places where a lab refers to nodes, switches and regions by name. Pure. */

import { checkTargets, type Word, wordsOf } from "../../shared/check/written-check.ts";
import type { PlainValue } from "../../shared/codec.ts";
import { commandTargets } from "../../shared/command/written-targets.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { effectiveType } from "../../shared/lab/settings.ts";
import type { Catalogue, TextRange } from "../model.ts";
import { asMap, changeSets, type Located, mapsAt, type RawMap, rawAt, stringsAt, stringsWithin } from "../raw-data.ts";

/** A name, pattern or `@region` within the string at `path`. */
export interface Reference extends TextRange {
	readonly path: Path;
	readonly target: string;
	readonly place: "link" | "region" | "setting" | "override" | "command" | "check" | "drawing";
	/** Whether several targets may stand in its place. */
	readonly allowsMany: boolean;
}

/** The link entries of the lab, its variants and its free play. */
export function linkEntries(data: PlainValue): readonly Located<RawMap>[] {
	return [[], ...changeSets(data).map(({ path }) => path)].flatMap((owner) => mapsAt(data, [...owner, "links"]));
}

/** The settings of nodes and variants whose declared type is one of `kinds`, with the kind as value. */
function settingsOfKind(data: PlainValue, catalogue: Catalogue, kinds: readonly string[]): readonly Located<string>[] {
	const services = [...mapsAt(data, ["nodes"]), ...changeSets(data)].flatMap(({ path }) =>
		mapsAt(data, [...path, "services"]),
	);
	return services.flatMap(({ value, path }) => {
		const settings = catalogue.find(({ name }) => name === value.service)?.settings ?? [];
		const present = settings.filter(
			({ key, type }) => kinds.includes(type.kind) && asMap(value.config)[key] !== undefined,
		);
		return present.map(({ key, type }) => ({
			value: effectiveType(type, asMap(value.config)[key]).kind,
			path: [...path, "config", key],
		}));
	});
}

/** The keys of settings that map node names to weights. */
export function weightKeys(data: PlainValue, catalogue: Catalogue): readonly Located<string>[] {
	return settingsOfKind(data, catalogue, ["serverWeights"]).flatMap(({ path }) =>
		Object.keys(asMap(rawAt(data, path))).map((key) => ({ value: key, path: [...path, key] })),
	);
}

export function findReferences(data: PlainValue, catalogue: Catalogue): readonly Reference[] {
	const whole = (at: Path, place: Reference["place"], allowsMany: boolean): readonly Reference[] =>
		stringsAt(data, at).map(({ value, path }) => ({
			path,
			target: value,
			from: 0,
			to: value.length,
			place,
			allowsMany,
		}));
	const within = (
		at: Path,
		place: Reference["place"],
		find: (words: readonly Word[]) => readonly Word[],
	): readonly Reference[] =>
		stringsAt(data, at).flatMap(({ value, path }) =>
			find(wordsOf(value)).map(({ text, from, to, isSingle = false }) => ({
				path,
				target: text,
				from,
				to,
				place,
				allowsMany: !isSingle,
			})),
		);
	const variants = changeSets(data).map(({ path }) => path);
	return [
		...linkEntries(data).flatMap(({ path }) => [0, 1].flatMap((end) => whole([...path, "between", end], "link", true))),
		...[...mapsAt(data, ["nodes"]), ...mapsAt(data, ["switches"])].flatMap(({ path }) =>
			whole([...path, "region"], "region", false),
		),
		...mapsAt(data, ["nodes"])
			.flatMap(({ path }) => mapsAt(data, [...path, "members"]))
			.flatMap(({ path }) => whole([...path, "region"], "region", false)),
		...settingsOfKind(data, catalogue, ["node", "nodes", "servers"]).flatMap(({ value: kind, path }) =>
			whole(path, "setting", kind !== "node"),
		),
		...variants
			.flatMap((variant) => ["services", "actions", "spares"].flatMap((key) => mapsAt(data, [...variant, key])))
			.flatMap(({ path }) => whole([...path, "nodes"], "override", true)),
		...[[], ...variants].flatMap((owner) =>
			["scenario", "story", "addScenario", "addStory", "commands"].flatMap((key) =>
				within([...owner, key], "command", commandTargets),
			),
		),
		...[...mapsAt(data, ["checks"]), ...mapsAt(data, ["freePlay", "checks"])].flatMap(({ path }) =>
			within([...path, "expression"], "check", checkTargets),
		),
		...stringsWithin(rawAt(data, ["drawing"]), ["drawing"]).flatMap(({ path }) => whole(path, "drawing", true)),
	];
}
