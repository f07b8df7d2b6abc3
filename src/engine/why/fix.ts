/** Turns a cure into options that start a run of the lab, and into the words of the lab's forms. Pure. */

import type { Fix } from "../../shared/batch/explanation.ts";
import type { PlainValue } from "../../shared/codec.ts";
import { formatLab } from "../../shared/design/task.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { asMap, type PlainMap } from "../../shared/encoding/plain-value.ts";
import { unlessInvalid } from "../../shared/errors.ts";
import { mapLabAttachments } from "../../shared/lab/attachment-files.ts";
import { describeLab, type LabOverrides } from "../../shared/lab/compile.ts";
import { readLabSource } from "../../shared/lab/lab-source.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { attachedSourceCharsMax, withoutFiles } from "../../shared/program/attached-files.ts";
import { toReference } from "../../shared/program/module-references.ts";
import type { ServiceTables } from "../context.ts";
import { compileLabText, recoverOverrides } from "../run/recover-overrides.ts";
import { configWithDefaults } from "../services/unsafe-settings.ts";
import { joinActions, nameEdits } from "./fix-actions.ts";
import { editsTowards, type LabChange, type SettingEdit, serviceEdits, settingValueText } from "./lab-changes.ts";

interface Lab {
	readonly plan: Plan;
	readonly labText: string;
}

type Start = Omit<Fix, "before" | "after" | "name">;

/** One option with its value in the saved run and with the fix. */
interface Option {
	readonly label: string;
	readonly values: readonly [before: string, after: string];
}

const titleCharsMax = 100;

function settingOptions(services: ServiceTables, edits: readonly SettingEdit[]): readonly Option[] {
	const options = edits.map(({ target, key, value }): Option => {
		const setting = services.registry.get(target.service)?.settings?.find((one) => one.key === key);
		const textOf = (own: PlainValue | undefined): string => {
			const text = own === undefined ? (setting?.defaultText ?? "default") : settingValueText(own);
			return (setting?.type.kind === "choice" ? setting.type.labels?.[text] : undefined) ?? text;
		};
		return { label: setting?.label ?? key, values: [textOf(configWithDefaults(services, target)[key]), textOf(value)] };
	});
	return [...new Map(options.map((option) => [`${option.label} ${option.values[1]}`, option])).values()];
}

function parameterOptions({ plan, labText }: Lab, goal: Plan): readonly Option[] {
	return describeLab(labText)
		.parameters.map(({ name, title }): Option => {
			return { label: title, values: [String(plan.parameters[name]), String(goal.parameters[name])] };
		})
		.filter(({ values: [before, after] }) => before !== after);
}

const listOptions = (options: readonly Option[], side: 0 | 1): string =>
	options.map(({ label, values }) => `${label}: ${values[side]}`).join("; ");

const setAction = ({ label, values }: Option): string => `Set ‘${label}’ to ${values[1]}`;

/** The services' actions. What they do not cover is set by its label, preferably that of the lab's own parameter. */
function nameOf(
	services: ServiceTables,
	plan: Plan,
	edits: readonly SettingEdit[],
	parameters: readonly Option[],
): string {
	const { actions, unnamed } = nameEdits(services, plan, edits);
	if (actions.length === 0 && parameters.length > 0) return joinActions(parameters.map(setAction));
	return joinActions([...actions, ...settingOptions(services, unnamed).map(setAction)]);
}

/** A variant's entries for the edits of one service: one for all its nodes if they get the same, else one for each. */
function overridesOf(edits: readonly SettingEdit[], { nodes }: Plan): readonly PlainMap[] {
	const { service } = (edits[0] as SettingEdit).target;
	const entries = nodes.flatMap(({ name, services }) =>
		services
			.filter((instance) => instance.service === service)
			.map((instance) => {
				const own = edits.filter(({ target }) => target === instance);
				return { nodes: name, service, config: Object.fromEntries(own.map(({ key, value }) => [key, value ?? null])) };
			}),
	);
	const isUniform = new Set(entries.map(({ config }) => canonicalJson(config))).size === 1;
	if (isUniform) return entries.slice(0, 1).map((entry) => ({ ...entry, nodes: "*" }));
	return entries.filter(({ config }) => Object.keys(config).length > 0);
}

/** Whether `withFixVariant` has added the variant to the lab. */
export const isAddedVariant = (id: string): boolean => /^fix-\d+$/.test(id);

/** The lab's text with one more variant, which is the saved run's with the edits. */
function withFixVariant(
	{ plan, labText }: Lab,
	edits: readonly SettingEdit[],
	title: string,
): { readonly variant: string; readonly labText: string } {
	const data = asMap(readLabSource(labText, "lab.yaml").data);
	const variants = Array.isArray(data.variants) ? data.variants.map(asMap) : [];
	const { breaks: _breaks, fixes: _fixes, ...base } = variants.find(({ id }) => id === plan.variant) ?? {};
	const ids = Array.from({ length: variants.length + 1 }, (_, count) => `fix-${count + 1}`);
	const id = ids.find((free) => !variants.some((variant) => variant.id === free)) as string;
	const added = [...Map.groupBy(edits, ({ target }) => target.service).values()].flatMap((own) =>
		overridesOf(own, plan),
	);
	const services = [...(Array.isArray(base.services) ? base.services : []), ...added];
	const variant = { ...base, id, title: title.slice(0, titleCharsMax), services };
	// The text goes to a window, and the run that tries it takes the attachments from the original.
	const files = mapLabAttachments(labText, toReference).slice(withoutFiles(labText).length);
	return { variant: id, labText: formatLab({ ...data, variants: [...variants, variant] }) + files };
}

/** The lab's own options come first, because the user knows them, and can set them again. */
function* candidateStarts(
	lab: Lab,
	change: LabChange,
	edits: readonly SettingEdit[],
	own: LabOverrides,
): Generator<Start> {
	const { variant = "", parameters = {} } = own;
	if (change.options !== undefined) yield { ...change.options, labText: null };
	const values = [...new Set(edits.map(({ value }) => settingValueText(value)))];
	for (const { name } of describeLab(lab.labText).parameters)
		for (const value of values) yield { variant, parameters: { ...parameters, [name]: value }, labText: null };
}

/** @returns null if no options of the lab, and no further variant, give the changed plan */
export function fixOf(services: ServiceTables, lab: Lab, change: LabChange): Fix | null {
	const { plan } = lab;
	const overrides = recoverOverrides(services, plan, lab.labText);
	const compile = ({ variant, parameters, labText }: Start): Plan | null => {
		const options = { ...overrides, variant, parameters };
		const goal = unlessInvalid(() => compileLabText(services, labText ?? lab.labText, options));
		return goal !== null && serviceEdits(services, { plan: change.plan, goal })?.length === 0 ? goal : null;
	};
	const edits = editsTowards(services, { plan, goal: change.plan });
	const settings = settingOptions(services, edits);
	for (const start of candidateStarts(lab, change, edits, overrides)) {
		const goal = compile(start);
		if (goal === null) continue;
		const parameters = parameterOptions(lab, goal);
		const options = parameters.length > 0 ? parameters : settings;
		const titleOf = (id: string): string | undefined =>
			describeLab(lab.labText).variants.find((variant) => variant.id === id)?.title;
		const title = start.variant === plan.variant ? undefined : titleOf(start.variant);
		const after = listOptions(options, 1) || (title ?? change.setting);
		const name = title ?? (nameOf(services, plan, edits, parameters) || "Run without the variant");
		return { ...start, before: listOptions(options, 0) || (titleOf(plan.variant) ?? ""), after, name };
	}
	const words = { before: listOptions(settings, 0), after: listOptions(settings, 1) };
	const start = { ...withFixVariant(lab, edits, words.after), parameters: overrides.parameters ?? {} };
	const isUsable = edits.length > 0 && start.labText.length <= attachedSourceCharsMax && compile(start) !== null;
	return isUsable ? { ...start, ...words, name: nameOf(services, plan, edits, []) } : null;
}
