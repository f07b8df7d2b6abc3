/** The changes to a lab that might prevent a failure: safer settings, and undoing the variant and parameters. Pure. */

import type { Fix, Remedy } from "../../shared/batch/explanation.ts";
import type { PlainValue } from "../../shared/codec.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import { isOpenSetting, readTask } from "../../shared/design/task.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { unlessInvalid } from "../../shared/errors.ts";
import { describeLab, type LabOverrides } from "../../shared/lab/compile.ts";
import { appliesTo, providerOf } from "../../shared/lab/service-needs.ts";
import { isConfigMap } from "../../shared/lab/settings.ts";
import { clientRoles } from "../../shared/plan/client-roles.ts";
import type { Plan, ServicePlan } from "../../shared/plan/plan.ts";
import { runIdentity } from "../../shared/plan/run-identity.ts";
import { type ProgramConfig, programService } from "../../shared/program/program.ts";
import type { ServiceTables } from "../context.ts";
import { compileLabText, recoverOverrides } from "../run/recover-overrides.ts";
import {
	configWithDefaults,
	findUnsafeSettings,
	findUnusedProtections,
	type SettingUse,
} from "../services/unsafe-settings.ts";

export interface LabChange extends Pick<Remedy, "setting" | "condition"> {
	readonly plan: Plan;
	/**
	 * The kinds are tried in this order. `single` undoes one unsafe setting, parameter or change of the variant,
	 * `combined` several, and `protective` adds a protection. For `otherValue`, see other-values.ts.
	 */
	readonly kind: "single" | "combined" | "protective" | "otherValue";
	/** It restores something that the variant or a parameter has changed. */
	readonly isReverting?: boolean;
	/** It changes only the load, which avoids the failure and leaves its cause. */
	readonly isWorkload?: boolean;
	/** It is the card's `fix`, or a variant that `fixes` a check. */
	readonly isOwnFix?: boolean;
	/** Set if it was made from the lab's options. */
	readonly options?: Pick<Fix, "variant" | "parameters">;
}

/** A new value for one setting on one node. Undefined stands for a computed default. */
export interface SettingEdit {
	readonly target: ServicePlan;
	readonly key: string;
	readonly value: PlainValue | undefined;
	readonly meaning?: string | undefined;
}

const isSame = (a: PlainValue | undefined, b: PlainValue | undefined): boolean =>
	canonicalJson(a ?? null) === canonicalJson(b ?? null);

export const settingValueText = (value: PlainValue = "default"): string =>
	typeof value === "string" ? value : canonicalJson(value);

export const settingText = ({ key, value }: Omit<SettingEdit, "target">): string =>
	`${key}: ${settingValueText(value)}`;

const quotedSetting = (edit: SettingEdit): string =>
	`“${settingText(edit)}”${edit.meaning === undefined ? "" : ` (${edit.meaning})`}`;

export function isWorkload({ registry }: ServiceTables, { target, key }: SettingEdit, { nodes }: Plan): boolean {
	if (target.service === programService) {
		const isClient = nodes.some(({ role, services }) => services.includes(target) && clientRoles.includes(role));
		return isClient || (target.config as Partial<ProgramConfig>).isJudge === true;
	}
	const { category, workloadSettings = [] } = registry.get(target.service) ?? {};
	return category === "internal" || workloadSettings === "all" || workloadSettings.includes(key) || key === "endless";
}

function applyEdits(service: ServicePlan, edits: readonly SettingEdit[]): ServicePlan {
	const own = edits.filter(({ target }) => target === service);
	if (own.length === 0) return service;
	const config = isConfigMap(service.config) ? { ...service.config } : {};
	for (const { key, value } of own) {
		if (value === undefined) delete config[key];
		else config[key] = value;
	}
	return { ...service, config };
}

export function settingChange(plan: Plan, edits: readonly SettingEdit[]): LabChange {
	const settings = [...new Set(edits.map(settingText))];
	const serviceNames = [...new Set(edits.map(({ target }) => target.service))];
	const nodes = plan.nodes.map((node) => ({ ...node, services: node.services.map((one) => applyEdits(one, edits)) }));
	return {
		setting: settings.join(", "),
		condition: `With ${joinWithAnd([...new Set(edits.map(quotedSetting))])} in the settings of ${joinWithAnd(serviceNames)}`,
		plan: { ...plan, nodes },
		kind: settings.length > 1 ? "combined" : "single",
	};
}

/** One change for each setting, on all its nodes, and one for all settings. */
function settingChanges(plan: Plan, edits: readonly SettingEdit[]): readonly LabChange[] {
	const groups = [...Map.groupBy(edits, settingText).values(), edits];
	return groups.map((group) => settingChange(plan, group));
}

/** The edits that give the services of `plan` the settings that they have in `goal`. */
export function editsTowards(
	services: ServiceTables,
	{ plan, goal }: { readonly plan: Plan; readonly goal: Plan },
): readonly SettingEdit[] {
	return plan.nodes.flatMap(({ services: targets }, node) =>
		targets.flatMap((target) => {
			const other = goal.nodes[node]?.services.find(({ service }) => service === target.service);
			if (other === undefined) return [];
			const values = configWithDefaults(services, other);
			return Object.entries(configWithDefaults(services, target))
				.filter(([key, value]) => !isSame(value, values[key]))
				.map(([key]) => ({ target, key, value: values[key] }));
		}),
	);
}

function withoutConfigs(plan: Plan): Plan {
	const nodes = plan.nodes.map((node) => ({
		...node,
		services: node.services.map(({ service }) => ({ service, config: null })),
	}));
	return { ...plan, nodes };
}

/** Like `editsTowards`. @returns null if the plans also differ in their nodes, links, scenario or checks */
export function serviceEdits(
	services: ServiceTables,
	plans: { readonly plan: Plan; readonly goal: Plan },
): readonly SettingEdit[] | null {
	const isAlike = identityOf(withoutConfigs(plans.plan)) === identityOf(withoutConfigs(plans.goal));
	return isAlike ? editsTowards(services, plans) : null;
}

/** Undoes each parameter, each setting of the variant and its links, and then all of them. */
function* revertingChanges(services: ServiceTables, plan: Plan, labText: string): Generator<LabChange> {
	const overrides = recoverOverrides(services, plan, labText);
	const hasVariant = plan.variant !== "";
	const hasParameters = Object.keys(overrides.parameters ?? {}).length > 0;
	if (!hasVariant && !hasParameters) return;
	const compile = (changed: LabOverrides): Plan | null =>
		unlessInvalid(() => compileLabText(services, labText, { ...overrides, ...changed }));
	const unchanged = compile({ variant: "", parameters: {} });
	const defaults = (unchanged ?? compileLabText(services, labText, { freePlay: overrides.freePlay })).parameters;
	const changedDefaults = Object.entries(defaults).filter(([key, value]) => !isSame(value, plan.parameters[key]));
	for (const [key, value] of changedDefaults) {
		const options = { variant: plan.variant, parameters: { ...overrides.parameters, [key]: String(value) } };
		const reset = compile(options);
		const setting = settingText({ key, value });
		const condition = `With the default parameter “${setting}”`;
		if (reset !== null) yield { setting, condition, plan: reset, kind: "single", options };
	}
	const parameters = Object.fromEntries(changedDefaults.map(([key]) => [key, String(plan.parameters[key])]));
	const base = hasVariant ? compile({ variant: "", parameters }) : null;
	if (base !== null) {
		const edits = editsTowards(services, { plan, goal: base });
		const ofLoad = edits.filter((edit) => isWorkload(services, edit, plan)).map(settingText);
		for (const change of settingChanges(plan, edits)) yield { ...change, isWorkload: ofLoad.includes(change.setting) };
		const condition = "Without the variant's changes to the links";
		const options = { variant: "", parameters };
		yield { setting: "links: default", condition, plan: { ...plan, links: base.links }, kind: "single", options };
	}
	if (unchanged === null) return;
	const parts = [hasVariant && `the variant ${plan.variant}`, hasParameters && "the changed parameters"];
	const undone = joinWithAnd(parts.filter((part) => part !== false));
	const options = { variant: "", parameters: {} };
	yield { setting: `without ${undone}`, condition: `Without ${undone}`, plan: unchanged, kind: "combined", options };
}

/** The settings of the card's fixes, and of each variant that is meant to fix a check, as in a real outage. */
function* fixingChanges(services: ServiceTables, plan: Plan, labText: string): Generator<LabChange> {
	if (plan.variant !== "") return;
	const overrides = recoverOverrides(services, plan, labText);
	const { parameters: declared, variants, cardFixes = [] } = describeLab(labText);
	for (const cardFix of plan.freePlay === undefined ? [] : cardFixes) {
		const options = { variant: "", parameters: { ...overrides.parameters, ...cardFix } };
		const goal = compileLabText(services, labText, { ...overrides, ...options });
		const change = settingChange(plan, editsTowards(services, { plan, goal }));
		yield { ...change, plan: goal, kind: "single", isOwnFix: true, options };
	}
	for (const { id, values } of variants.filter(({ fixes }) => fixes !== undefined)) {
		// The user's value would hide the one that the fix sets.
		const isSet = (name: string): boolean =>
			declared.some((own) => own.name === name && own.default !== (values[name] ?? own.default));
		const kept = Object.entries(overrides.parameters ?? {}).filter(([name]) => !isSet(name));
		const options = { variant: id, parameters: Object.fromEntries(kept) };
		const goal = compileLabText(services, labText, { ...overrides, ...options });
		yield { ...settingChange(plan, editsTowards(services, { plan, goal })), kind: "single", isOwnFix: true, options };
	}
}

/** A server that stops for want of a database is not overloaded any more, but that is no cure. */
export function needsMissingService(
	services: ServiceTables,
	{ target, key, value = null }: SettingEdit,
	{ nodes }: Plan,
): boolean {
	const config = configWithDefaults(services, target);
	const isRun = (name: string): boolean => nodes.some((node) => node.services.some(({ service }) => service === name));
	return (services.registry.get(target.service)?.needs?.requires ?? [])
		.filter((need) => !appliesTo(need, config) && appliesTo(need, { ...config, [key]: value }))
		.some((need) => !isRun(providerOf(need, isRun)));
}

export function editsOf({ target, key, safeValue, meaning, togetherWith = {} }: SettingUse): readonly SettingEdit[] {
	const others = Object.entries(togetherWith).map(([key, value]) => ({ target, key, value }));
	return [{ target, key, value: safeValue, meaning }, ...others];
}

/** @param protections the edits of each protection on one node */
function protectiveChanges(plan: Plan, protections: readonly (readonly SettingEdit[])[]): readonly LabChange[] {
	const groups = [...Map.groupBy(protections, (edits) => edits.map(settingText).join()).values()];
	return groups.map((group) => ({ ...settingChange(plan, group.flat()), kind: "protective" }));
}

/** Equal for plans that give the same run and the same verdicts. */
export const identityOf = (plan: Plan): string => runIdentity(plan) + JSON.stringify(plan.checks);

/** The lab's own fixes and safe settings come first. Each change gives another run than the plan and the earlier changes. */
export function labChanges(services: ServiceTables, plan: Plan, labText: string): readonly LabChange[] {
	// Null for an ordinary lab, in which every setting is open.
	const task = unlessInvalid(() => readTask(labText));
	const isPossible = (edit: SettingEdit): boolean =>
		!needsMissingService(services, edit, plan) &&
		(task === null || isOpenSetting(task, { service: edit.target.service, key: edit.key }));
	const safeEdits = findUnsafeSettings(services, plan).flatMap(editsOf).filter(isPossible);
	const protections = findUnusedProtections(services, plan)
		.map(editsOf)
		.filter((edits) => edits.every(isPossible));
	const reverting = unlessInvalid(() => [...revertingChanges(services, plan, labText)]) ?? [];
	const fixing = task === null ? (unlessInvalid(() => [...fixingChanges(services, plan, labText)]) ?? []) : [];
	const all = [...fixing, ...settingChanges(plan, safeEdits), ...reverting, ...protectiveChanges(plan, protections)];
	const changes = all.map((change) => ({
		...change,
		isReverting: reverting.some(({ setting }) => setting === change.setting),
	}));
	const seen = new Set([identityOf(plan)]);
	return changes.filter((change) => {
		const keys = [identityOf(change.plan), change.setting];
		if (keys.some((key) => seen.has(key))) return false;
		for (const key of keys) seen.add(key);
		return true;
	});
}
