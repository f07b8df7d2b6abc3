/** The options of `quorate test` that only the transaction workloads and `kafka` use. */
import { clientSettings, type WorkloadName } from "../../../os/maelstrom/config.ts";
import {
	type ConsistencyModel,
	findConsistencyModel,
	modelRefusal,
} from "../../../os/maelstrom/transactions/models.ts";
import { assert, QuorateError } from "../../../shared/errors.ts";
import type { Setting } from "../../../shared/lab/settings.ts";
import type { DataSettings } from "../../maelstrom/workload-lab.ts";
import { parseWholeNumber } from "../run-flags.ts";

/** Each option's name and client setting, by its property in the flags. */
const dataOptions = {
	consistencyModels: { name: "--consistency-models", key: "consistencyModels" },
	keyCount: { name: "--key-count", key: "keys" },
	maxTxnLength: { name: "--max-txn-length", key: "transactionLength" },
	maxWritesPerKey: { name: "--max-writes-per-key", key: "writesPerKey" },
} as const satisfies { readonly [flag: string]: { readonly name: string; readonly key: keyof DataSettings } };

type DataFlag = keyof typeof dataOptions;
export type DataFlags = { readonly [flag in DataFlag]?: string };

function settingOf(flag: DataFlag): Setting {
	const setting = clientSettings.find(({ key }) => key === dataOptions[flag].key);
	assert(setting !== undefined, "each option has a setting");
	return setting;
}

/** Maelstrom's `lin-kv` ignores `--key-count` too. */
function isUsed(flag: DataFlag, workload: WorkloadName): boolean {
	return workload !== "lin-kv" && settingOf(flag).onlyWith?.choices.includes(workload) === true;
}

function parseModel(name: string): ConsistencyModel {
	const model = findConsistencyModel(name.trim());
	if (model === null) throw new QuorateError("usage", modelRefusal(name.trim()));
	return model;
}

function parseValue(flag: DataFlag, text: string): number | readonly ConsistencyModel[] {
	if (flag === "consistencyModels") return [...new Set(text.split(",").map(parseModel))];
	const { type } = settingOf(flag);
	assert(type.kind === "integer", "the other settings are integers");
	return parseWholeNumber(dataOptions[flag].name, text, { min: type.from, max: type.to });
}

const givenFlags = (flags: DataFlags): readonly DataFlag[] =>
	(Object.keys(dataOptions) as DataFlag[]).filter((flag) => flags[flag] !== undefined);

/** Checks all given options, and returns those that the workload uses. @throws QuorateError `usage` */
export function parseDataSettings(flags: DataFlags, workload: WorkloadName): DataSettings {
	const entries = givenFlags(flags).flatMap((flag) => {
		const value = parseValue(flag, flags[flag] ?? "");
		return isUsed(flag, workload) ? [[dataOptions[flag].key, value]] : [];
	});
	return Object.fromEntries(entries);
}

/** Maelstrom accepts these options with every workload, so scripts pass them. */
export const unusedDataOptions = (flags: DataFlags, workload: WorkloadName): readonly string[] =>
	givenFlags(flags).flatMap((flag) => (isUsed(flag, workload) ? [] : [dataOptions[flag].name]));
